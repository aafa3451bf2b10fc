import type { ConfigIssueCollector } from './collector';
import type { ClusterEntry } from './file-schema';
import { Secret } from './secret';
import { passwordOf, type SecretInputs, secretOf } from './secrets';
import { type SocksSettings, type SshSettings, defaultSshSettings } from './tunnel-schema';

interface Inputs extends SecretInputs {
  readonly absolutePath: (path: string, from: 'file') => string;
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
  const required = (key: string, name: string): string => {
    if (!name.startsWith('~'))
      collect.attempt(inputs.file?.name ?? '', `${field}.${key}`, () => inputs.readText(name));
    return file(name);
  };
  const { jump, keyFile, agent = null, config, knownHosts, secretEnv, secretFile } = entry;
  const passphrase = (secretEnv ?? secretFile) === undefined ? null : secretOf(entry, field, inputs, collect);
  return {
    jump,
    keyFile: keyFile === undefined ? null : required('keyFile', keyFile),
    passphrase: passphrase === null ? null : new Secret(passphrase),
    agent: typeof agent === 'string' ? file(agent) : agent,
    config:
      typeof config === 'string' ? required('config', config) : config ? defaultSshSettings.config : null,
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
