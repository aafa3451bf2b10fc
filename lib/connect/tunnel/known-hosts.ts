import { createHash, createHmac } from 'node:crypto';
import { hopError, type HopError, type NamedHop } from './hop-error';
import { nodePublicKeyOf } from './signatures';
import { keyTypeOf } from './ssh-encoding';
import { readIfExists } from './ssh-files';
import { matchesPatterns } from './wildcard';

/** Reads OpenSSH's `known_hosts`, and decides whether a host key is trusted. */

export interface KnownKey {
  /** A `certified` key comes from the host's certificate, and not from a file. */
  readonly kind: 'plain' | 'revoked' | 'authority' | 'certified';
  readonly type: string;
  readonly key: Buffer;
  /** `file:line` */
  readonly place: string;
  /** The line names the host without its port, so it may be about another server. */
  readonly isForOtherPort?: boolean;
}

export interface TrustedHost extends NamedHop {
  /** A login from the form has no files. */
  readonly isPasted: boolean;
  readonly knownAs: string;
  /** The name without a port. */
  readonly bareName: string;
  /** The user is asked to add new keys to the first file. */
  readonly knownHosts: readonly string[];
  /** `CheckHostIP` */
  readonly checksAddress: boolean;
  readonly revokedKeys: { readonly file: string; readonly directive: string } | null;
  readonly rsaBitsMin: { readonly bits: number; readonly directive: string } | null;
  /** Directives with which `ssh` accepts an unknown key, and the console does not. */
  readonly otherTrust: readonly string[];
}

const markers: ReadonlyMap<string, KnownKey['kind']> = new Map([
  ['@revoked', 'revoked'],
  ['@cert-authority', 'authority'],
]);

/** The name under which the files list a host. */
export const knownName = (host: string, port: number): string =>
  (port === 22 ? host : `[${host}]:${port}`).toLowerCase();

function listsHost(names: string, name: string): boolean {
  if (names.startsWith('|1|')) {
    const [salt = '', hash] = names.slice(3).split('|');
    return createHmac('sha1', Buffer.from(salt, 'base64')).update(name).digest('base64') === hash;
  }
  return matchesPatterns(names.toLowerCase().split(','), name);
}

export function knownKeys(file: string, text: string, name: string): KnownKey[] {
  return text.split(/\r\n?|\n/).flatMap((line, index) => {
    const fields = line.trim().split(/\s+/);
    const kind = markers.get(fields[0]!) ?? 'plain';
    const [names = '', type = '', key] = kind === 'plain' ? fields : fields.slice(1);
    if (key === undefined || /^[#@]/.test(names) || !listsHost(names, name)) return [];
    return [{ kind, type, key: Buffer.from(key, 'base64'), place: `${file}:${index + 1}` }];
  });
}

/** Reads public keys, with or without the host names of `known_hosts`. */
export function pastedKeys(text: string): KnownKey[] {
  const lines = text.matchAll(
    /^[ \t]*(@revoked\s+)?(?:[^#@\s]\S*[ \t]+)?((?:ssh|ecdsa)-[\w-]+)\s+(AAAA\S+)/gm,
  );
  return [...lines].map(([, revoked, type = '', key = '']) => ({
    type,
    key: Buffer.from(key, 'base64'),
    kind: revoked === undefined ? 'plain' : 'revoked',
    place: 'ssh.hostKey',
  }));
}

export const fingerprintOf = (key: Buffer): string =>
  `SHA256:${createHash('sha256').update(key).digest('base64').replace(/=+$/, '')}`;

function revokedKeysOf({ revokedKeys }: TrustedHost): KnownKey[] {
  if (revokedKeys === null) return [];
  const { file, directive } = revokedKeys;
  const text = readIfExists(file);
  if (text === null) throw new Error(`${directive} names ${file}, which does not exist`);
  if (text.startsWith('SSHKRL'))
    throw new Error(`${directive} names a KRL, which is not supported; list the public keys as text`);
  return pastedKeys(text).map((key) => ({ ...key, kind: 'revoked', place: directive }));
}

export const keysListedAs = ({ knownHosts }: TrustedHost, name: string): KnownKey[] =>
  knownHosts.flatMap((file) => knownKeys(file, readIfExists(file) ?? '', name));

/** Like `ssh`, it uses the lines without a port if no line has a key for this port. */
export function keysOfHost(host: TrustedHost): KnownKey[] {
  const exact = keysListedAs(host, host.knownAs);
  const hasOwnKey = exact.some(({ kind }) => kind === 'plain');
  const portless = (host.bareName === host.knownAs ? [] : keysListedAs(host, host.bareName))
    .filter(({ kind }) => kind !== 'plain' || !hasOwnKey)
    .map((key) => ({ ...key, isForOtherPort: true }));
  return [...exact, ...portless, ...revokedKeysOf(host)];
}

export interface HostTrust {
  readonly known: readonly KnownKey[];
  /** The keys that are listed for the host's address, with `CheckHostIP`. */
  readonly ofAddress: readonly KnownKey[];
  /** Why the host's certificate does not count. */
  readonly certificateFault: string | null;
}

function weakKeyError(hop: TrustedHost, key: Buffer): HopError | null {
  if (hop.rsaBitsMin === null || keyTypeOf(key) !== 'ssh-rsa') return null;
  const { bits, directive } = hop.rsaBitsMin;
  const size = nodePublicKeyOf(key).asymmetricKeyDetails?.modulusLength ?? 0;
  if (size >= bits) return null;
  return hopError(hop, 'configuration', {
    why: `${directive} requires ${bits} bits, and the host key has ${size}`,
  });
}

/** Returns null if the key is trusted for this host. */
export function hostKeyError(hop: TrustedHost, trust: HostTrust, key: Buffer): HopError | null {
  const { known, ofAddress, certificateFault } = trust;
  const isSame = (one: KnownKey): boolean => one.kind !== 'authority' && one.key.equals(key);
  const revoked = [...known, ...ofAddress].find((one) => one.kind === 'revoked' && isSame(one));
  if (revoked !== undefined) return hopError(hop, 'revokedKey', { place: revoked.place });
  const type = keyTypeOf(key);
  const fingerprint = fingerprintOf(key);
  const replacedIn = (keys: readonly KnownKey[]): KnownKey | undefined => {
    const plain = keys.filter(({ kind, isForOtherPort }) => kind === 'plain' && !isForOtherPort);
    return keys.some(isSame) ? undefined : (plain.find((one) => one.type === type) ?? plain[0]);
  };
  const old = replacedIn(known) ?? replacedIn(ofAddress.filter((one) => one.type === type));
  if (old !== undefined && hop.isPasted) return hopError(hop, 'otherKey', { fingerprint });
  if (old !== undefined) return hopError(hop, 'changedKey', { fingerprint, place: old.place });
  if (known.some(isSame)) return weakKeyError(hop, key);
  const text = `${type} ${key.toString('base64')}`;
  if (hop.isPasted) return hopError(hop, 'untrustedKey', { fingerprint, line: text });
  const facts = { fingerprint, file: hop.knownHosts[0] ?? 'ssh.knownHosts', line: `${hop.knownAs} ${text}` };
  const reasons = [certificateFault ?? [], hop.otherTrust.map((one) => `${one} is not supported`)].flat();
  if (reasons.length === 0) return hopError(hop, 'unknownKey', facts);
  return hopError(hop, 'unverifiedKey', { ...facts, why: reasons.join('; ') });
}
