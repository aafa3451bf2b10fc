import type { Algorithms, ServerHostKeyAlgorithm } from 'ssh2';
import { certificateSuffix } from './certificate';
import type { Hop } from './hop';
import type { KnownKey } from './known-hosts';
import { keyTypeFor } from './signatures';
import { matchesWildcard, wildcardExpression } from './wildcard';

/** Applies the algorithm lists of ssh_config(5): `+` appends to the defaults, `^` prepends, and `-` removes. */

const signatures = [
  'ssh-ed25519',
  'ecdsa-sha2-nistp256',
  'ecdsa-sha2-nistp384',
  'ecdsa-sha2-nistp521',
  'rsa-sha2-512',
  'rsa-sha2-256',
];
const supported = [...signatures, 'ssh-rsa', 'ssh-dss'];

function parse(list: string): { readonly sign: string; readonly patterns: string[] } {
  const [, sign = '', names = ''] = /^([-+^]?)(.*)$/.exec(list)!;
  return { sign, patterns: names.split(',') };
}

function chosen(list: string | undefined, suffixes: readonly string[]): string[] {
  const forms = (names: string[]) => suffixes.flatMap((suffix) => names.map((name) => name + suffix));
  const defaults = forms(signatures);
  if (list === undefined) return defaults;
  const { sign, patterns } = parse(list);
  const named = patterns.flatMap((pattern) =>
    forms(supported).filter((name) => matchesWildcard(pattern, name)),
  );
  if (sign === '-') return defaults.filter((name) => !named.includes(name));
  return [...new Set([...(sign === '+' ? defaults : []), ...named, ...(sign === '^' ? defaults : [])])];
}

export const certificateAlgorithms = ({ algorithms }: Hop): string[] =>
  chosen(algorithms.hostKey, [certificateSuffix]);

export const authorityAlgorithms = ({ algorithms }: Hop): string[] => chosen(algorithms.authority, ['']);

/** A host has several keys and presents one. Preferring the known types makes it present a known key. */
export function hostKeyAlgorithms(hop: Hop, known: readonly KnownKey[]): string[] {
  const has = (algorithm: string, kind: KnownKey['kind']): boolean =>
    known.some((one) => one.kind === kind && one.type === keyTypeFor(algorithm));
  const plain = chosen(hop.algorithms.hostKey, ['']);
  const certified = certificateAlgorithms(hop).map((name) => name.replace(certificateSuffix, ''));
  return [
    ...new Set([
      ...certified.filter((name) => has(name, 'certified')),
      ...plain.filter((name) => has(name, 'plain')),
      ...plain,
    ]),
  ];
}

/** ssh2 applies the changes in order. It skips expressions that match nothing, but rejects unknown names. */
function changesOf(list: string | undefined) {
  if (list === undefined) return undefined;
  const { sign, patterns } = parse(list);
  const named = patterns.map(wildcardExpression);
  if (sign === '-') return { remove: named };
  if (sign === '+') return { append: named };
  return sign === '^' ? { remove: named, prepend: named } : { remove: [/./], append: named };
}

export const algorithmsOf = (hop: Hop, known: readonly KnownKey[]): Algorithms =>
  ({
    serverHostKey: hostKeyAlgorithms(hop, known) as ServerHostKeyAlgorithm[],
    kex: changesOf(hop.algorithms.kex),
    cipher: changesOf(hop.algorithms.cipher),
    hmac: changesOf(hop.algorithms.hmac),
  }) as Algorithms;
