import os from 'node:os';
import { memberName } from '@/lib/base/connection-string';
import type { PastedSshLogin, SshSettings } from '@/lib/config/tunnel-schema';
import { describeDirective, DirectiveError } from './config-lines';
import type { SshOptions } from './config-options';
import { knownName, type TrustedHost } from './known-hosts';
import { expandHome, readIfExists } from './ssh-files';

/** How to log in at one host. The console's settings override the SSH configuration. */

export interface KeySources {
  readonly keyFiles: readonly string[];
  /** Reads one of `keyFiles`. Returns null if there is no such file. */
  readonly readKey: (file: string) => string | null;
  /** Whether `keyFiles` are only the default names. */
  readonly hasDefaultKeys: boolean;
  readonly certificateFiles: readonly string[];
  /** The agent's socket. */
  readonly agent: string | null;
  /** Whether the agent may offer only the keys of these files. */
  readonly identitiesOnly: boolean;
  /** Directives with which `ssh` can log in, and the console cannot. */
  readonly otherLogins: readonly string[];
  readonly pasted?: PastedSshLogin;
}

export interface Hop extends TrustedHost, KeySources {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  /** Socket options for a direct connection, if the configuration has any. */
  readonly socket: { readonly family?: number; readonly localAddress?: string } | null;
  /** Lists in the syntax of ssh_config(5). */
  readonly algorithms: { readonly [Kind in 'kex' | 'cipher' | 'hmac' | 'hostKey' | 'authority']?: string };
  /** The directives that limit the handshake. */
  readonly algorithmDirectives: readonly string[];
}

const defaultKeys = ['ed25519', 'ecdsa', 'rsa', 'ed25519_sk', 'ecdsa_sk'].map((type) => `~/.ssh/id_${type}`);

const isNone = (text: string): boolean => text.toLowerCase() === 'none';

const enabledOf = (options: SshOptions, keywords: readonly string[]): string[] =>
  keywords.flatMap((keyword) => options.enabled(keyword) ?? []).map(describeDirective);

function agentOf({ agent, keyFile }: SshSettings, options: SshOptions): string | null {
  if (typeof agent === 'string') return expandHome(agent);
  if (!(agent ?? keyFile === null)) return null;
  const named = options.text('identityagent') ?? 'SSH_AUTH_SOCK';
  if (isNone(named)) return null;
  if (/^(\$\w+|SSH_AUTH_SOCK)$/.test(named)) return process.env[named.replace('$', '')] || null;
  return options.path(options.first('identityagent')!);
}

/** A change of a cluster's `ssh` or of its address replaces the settings object, and so drops the key. */
const lastKeys = new WeakMap<SshSettings, string>();

/** While `keyFile` is missing, returns its last content. A reload warns of that, but does not watch names with `~`. */
function readKey(settings: SshSettings, file: string): string | null {
  if (file !== settings.keyFile) return readIfExists(file);
  const last = lastKeys.get(settings);
  try {
    const text = readIfExists(file);
    if (text === null || text.trim() === '') return last ?? text;
    lastKeys.set(settings, text);
    return text;
  } catch (error) {
    if (last === undefined) throw error;
    return last;
  }
}

function keySourcesOf(settings: SshSettings, options: SshOptions): KeySources {
  const { keyFile, pasted } = settings;
  if (pasted !== undefined) {
    const none = { keyFiles: [], certificateFiles: [], otherLogins: [], agent: null, readKey: () => null };
    return { ...none, hasDefaultKeys: false, identitiesOnly: true, pasted };
  }
  const why = 'excludes keys, and the console supports no other login method';
  if (options.choice('pubkeyauthentication', ['yes', 'no', 'unbound', 'host-bound']) === 'no')
    throw new DirectiveError(options.first('pubkeyauthentication')!, why);
  if (options.text('preferredauthentications')?.split(',').includes('publickey') === false)
    throw new DirectiveError(options.first('preferredauthentications')!, why);
  const files = (keyword: string): string[] => options.all(keyword).map((one) => options.path(one));
  const named = [...(keyFile === null ? [] : [expandHome(keyFile)]), ...files('identityfile')];
  const usable = (all: string[]): string[] => [...new Set(all)].filter((file) => !isNone(file));
  return {
    keyFiles: named.length > 0 ? usable(named) : defaultKeys.map(expandHome),
    readKey: (file) => readKey(settings, file),
    hasDefaultKeys: named.length === 0,
    certificateFiles: usable(files('certificatefile')),
    agent: agentOf(settings, options),
    identitiesOnly: settings.agent === null && options.flag('identitiesonly', false),
    otherLogins: enabledOf(options, [
      'pkcs11provider',
      'gssapiauthentication',
      'hostbasedauthentication',
      'controlpath',
    ]),
  };
}

function knownHostsOf({ knownHosts, pasted }: SshSettings, options: SshOptions): string[] {
  if (pasted !== undefined) return [];
  if (knownHosts !== null) return [expandHome(knownHosts)];
  const command = options.first('knownhostscommand');
  if (command !== undefined && !isNone(command.args.join(' ')))
    throw new DirectiveError(
      command,
      'is not supported, because the console runs no commands; set ssh.knownHosts',
    );
  const files = (keyword: string, otherwise: string): string[] => {
    const directive = options.first(keyword);
    if (directive === undefined) return [otherwise, `${otherwise}2`].map(expandHome);
    const names = directive.args.filter((name) => !isNone(name) && name !== '/dev/null');
    return names.map((name) => options.path(directive, name));
  };
  return [
    ...files('userknownhostsfile', '~/.ssh/known_hosts'),
    ...files('globalknownhostsfile', '/etc/ssh/ssh_known_hosts'),
  ];
}

function socketOf(options: SshOptions): Hop['socket'] {
  const family = { inet: 4, inet6: 6 }[options.choice('addressfamily', ['any', 'inet', 'inet6']) ?? ''];
  let localAddress = options.text('bindaddress');
  const device = options.text('bindinterface');
  if (localAddress === undefined && device !== undefined) {
    localAddress = os.networkInterfaces()[device]?.find((one) => one.family === `IPv${family ?? 4}`)?.address;
    if (localAddress === undefined)
      throw new DirectiveError(options.first('bindinterface')!, `names ${device}, which has no address`);
  }
  return (family ?? localAddress) === undefined ? null : { family, localAddress };
}

export function hopOf(settings: SshSettings, options: SshOptions, kind: Hop['kind']): Hop {
  const { host, port, user, target } = options;
  const address = `${user}@${memberName({ host, port })}`;
  const alias = options.text('hostkeyalias')?.toLowerCase();
  const revoked = options.first('revokedhostkeys');
  const rsaSize = options.first('requiredrsasize');
  const lenient = options.enabled('stricthostkeychecking', /^(yes|true|ask)$/i);
  return {
    kind,
    host,
    port,
    user,
    label: host === target.host.toLowerCase() ? address : `${target.host} (${address})`,
    socket: socketOf(options),
    ...keySourcesOf(settings, options),
    isPasted: settings.pasted !== undefined,
    knownAs: alias ?? knownName(host, port),
    bareName: alias ?? host,
    knownHosts: knownHostsOf(settings, options),
    checksAddress: options.flag('checkhostip', false),
    revokedKeys:
      revoked === undefined || isNone(revoked.args[0] ?? '')
        ? null
        : { file: options.path(revoked), directive: describeDirective(revoked) },
    rsaBitsMin:
      rsaSize === undefined
        ? null
        : { bits: options.integer('requiredrsasize', 0, 65_536)!, directive: describeDirective(rsaSize) },
    otherTrust: [
      ...(lenient === undefined ? [] : [describeDirective(lenient)]),
      ...enabledOf(options, ['verifyhostkeydns', 'nohostauthenticationforlocalhost', 'gssapikeyexchange']),
    ],
    algorithmDirectives: enabledOf(options, ['kexalgorithms', 'ciphers', 'macs', 'hostkeyalgorithms']),
    algorithms: {
      kex: options.text('kexalgorithms'),
      cipher: options.text('ciphers'),
      hmac: options.text('macs'),
      hostKey: options.text('hostkeyalgorithms'),
      authority: options.text('casignaturealgorithms'),
    },
  };
}
