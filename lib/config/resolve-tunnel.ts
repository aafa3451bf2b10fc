import { foreignText } from '@/lib/base/file-text';
import type { ConfigIssueCollector } from './collector';
import type { ClusterEntry } from './file-schema';
import { Secret } from './secret';
import { readOrKeep } from './secret-memory';
import { passwordOf, type SecretInputs, secretOf } from './secrets';
import { type SocksSettings, type SshSettings, defaultSshSettings } from './tunnel-schema';

interface Inputs extends SecretInputs {
  readonly absolutePath: (path: string, from: 'file') => string;
}

/** A key file that has always been empty is accepted, because the agent may sign for it. */
function checkKeyFile(name: string, field: string, inputs: Inputs, collect: ConfigIssueCollector): void {
  const source = inputs.file?.name ?? '';
  readOrKeep<Inputs, boolean>({ field, reference: name }, inputs, collect, ({ readText }, issues, hadKey) => {
    const text = issues.attempt(source, field, name, () => readText(name, foreignText));
    if (hadKey === true && text?.trim() === '')
      issues.addMissing({ source, field, message: `${name} is empty` }, name);
    return text !== null && text.trim() !== '';
  });
}

/** Only names are resolved here. Each connection reads the files. */
export function sshOf(
  entry: ClusterEntry['ssh'],
  field: string,
  inputs: Inputs,
  collect: ConfigIssueCollector,
): SshSettings | null {
  if (entry === undefined) return null;
  const file = (name: string): string => (name.startsWith('~') ? name : inputs.absolutePath(name, 'file'));
  const { jump, keyFile, agent = null, config, knownHosts, secretEnv, secretFile } = entry;
  const passphrase = (secretEnv ?? secretFile) === undefined ? null : secretOf(entry, field, inputs, collect);
  if (keyFile?.startsWith('~') === false) checkKeyFile(keyFile, `${field}.keyFile`, inputs, collect);
  // This file is never kept: without it, new connections would take the secrets to other hosts.
  if (typeof config === 'string' && !config.startsWith('~'))
    collect.attempt(inputs.file?.name ?? '', `${field}.config`, config, () =>
      inputs.readText(config, foreignText),
    );
  return {
    jump,
    keyFile: keyFile === undefined ? null : file(keyFile),
    passphrase: passphrase === null ? null : new Secret(passphrase),
    agent: typeof agent === 'string' ? file(agent) : agent,
    config: typeof config === 'string' ? file(config) : config ? defaultSshSettings.config : null,
    knownHosts: knownHosts === undefined ? null : file(knownHosts),
  };
}

export function socksOf(
  entry: ClusterEntry['socks5'],
  field: string,
  inputs: Inputs,
  collect: ConfigIssueCollector,
): SocksSettings | null {
  if (entry === undefined) return null;
  const { proxy, username } = entry;
  const login = username === undefined ? null : passwordOf({ ...entry, username }, field, inputs, collect);
  return { proxy, login };
}
