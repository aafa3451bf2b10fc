import { encryptionTypes } from './encryption';
import { type ConfFiles, readProfile, type Section } from './profile';

export interface KdcAddress {
  readonly host: string;
  readonly port: number;
  /** The address was written as `tcp/host`. */
  readonly isTcpOnly: boolean;
}

export interface Krb5Config {
  /** The files that were read, in order. */
  readonly files: readonly string[];
  readonly defaultRealm: string | null;
  readonly kdcs: ReadonlyMap<string, readonly KdcAddress[]>;
  /** By realm, the `kdc` values that cannot be used, such as an HTTPS proxy. */
  readonly unsupportedKdcs: ReadonlyMap<string, readonly string[]>;
  /** `[capaths]`: by the client's and then the service's realm, the realms between them. */
  readonly trustPaths: ReadonlyMap<string, ReadonlyMap<string, readonly string[]>>;
  /**
   * `default_ccache_name`, with its parameters. `KRB5CCNAME` overrides it. Without both, the cache is `/tmp/krb5cc_UID`.
   */
  readonly defaultCacheName: string | null;
  /** Keyed by host name, or by domain with a leading dot. */
  readonly domainRealm: ReadonlyMap<string, string>;
  /** Whether the KDCs of other realms are looked up in DNS. */
  readonly looksUpKdcs: boolean;
  readonly clockSkewSeconds: number;
  /** Larger requests use TCP directly. */
  readonly udpBytesMax: number;
  readonly ticketSeconds: number;
  readonly renewSeconds: number;
  /** Encryption types in order of preference. */
  readonly types: readonly number[];
  /** The same for service tickets. */
  readonly serviceTypes: readonly number[];
  /** `dns_canonicalize_hostname` and `rdns`: how host names are resolved for service principals. */
  readonly canonicalizes: boolean;
  readonly usesReverseNames: boolean;
}

const isYes = (value: string): boolean => /^(y|yes|true|t|1|on)$/i.test(value);

const units: Readonly<Record<string, number>> = { d: 86_400, h: 3600, m: 60, s: 1 };

/** Parses `1d 12h`, `36:00`, `1-12:00:00` or `600`. Returns null for invalid text. */
export function secondsOf(text: string): number | null {
  if (/^\d+$/.test(text)) return Number(text);
  const [, days = 0, hours, minutes, seconds = 0] = /^(?:(\d+)-)?(\d+):(\d+)(?::(\d+))?$/.exec(text) ?? [];
  if (hours !== undefined)
    return ((Number(days) * 24 + Number(hours)) * 60 + Number(minutes)) * 60 + Number(seconds);
  if (!/^(\s*\d+\s*[dhms]\s*)+$/.test(text)) return null;
  return text
    .matchAll(/(\d+)\s*([dhms])/g)
    .reduce((sum, [, count, unit]) => sum + Number(count) * units[unit!]!, 0);
}

/** Parses `host`, `host:port`, `[::1]:88` or `tcp/host`. Returns null for unsupported forms, such as an HTTPS proxy. */
export function kdcAddressOf(text: string): KdcAddress | null {
  const [, kind = '', rest = ''] = /^(?:(tcp|udp)\/)?(.*)$/i.exec(text) ?? [];
  const form = /^(?:\[([^\]]+)\]|([^:/\s]+|[0-9a-f:]*:[0-9a-f:]*:[0-9a-f:]*))(?::(\d*)|:kerberos)?$/i;
  const [, address, name, digits] = form.exec(rest) ?? [];
  const host = address ?? name;
  const port = Number(digits) || 88;
  return host === undefined || port > 65_535 ? null : { host, port, isTcpOnly: kind.toLowerCase() === 'tcp' };
}

/** Splits values into words, up to a comment. */
const wordsOf = (values: readonly string[] = []): string[] =>
  values.flatMap((value) => value.replace(/\s[#;].*/, '').split(/[\s,]+/)).filter((word) => word !== '');

const allTypes = encryptionTypes.map(({ id }) => id);

const typesByName = new Map<string, readonly number[]>([
  ...encryptionTypes.map(({ id, name }) => [name, [id]] as const),
  ['default', allTypes],
  ['aes', allTypes],
  ['aes-sha1', [18, 17]],
  ['aes-sha2', [20, 19]],
  ['aes256-cts', [18]],
  ['aes256-sha1', [18]],
  ['aes128-cts', [17]],
  ['aes128-sha1', [17]],
  ['aes256-sha2', [20]],
  ['aes128-sha2', [19]],
]);

function typesIn(list: string): number[] {
  const chosen = new Set<number>();
  for (const word of wordsOf([list.toLowerCase()]))
    for (const id of typesByName.get(word.replace(/^[+-]/, '')) ?? []) {
      if (word.startsWith('-')) chosen.delete(id);
      else chosen.add(id);
    }
  return [...chosen];
}

/** Uses the first list that has a supported type. */
function typesOf(...lists: readonly (string | undefined)[]): number[] {
  const given = lists.filter((list) => list !== undefined).map(typesIn);
  return given.length === 0 ? allTypes : (given.find((types) => types.length > 0) ?? []);
}

const mapValues = <From, To>(map: ReadonlyMap<string, From>, convert: (value: From) => To): Map<string, To> =>
  new Map([...map].map(([key, value]) => [key, convert(value)]));

const kdcWordsOf = ({ values }: Section): string[] => [
  ...new Set(['kdc', 'primary_kdc', 'master_kdc'].flatMap((key) => wordsOf(values.get(key)))),
];

/** Merges the files as for `KRB5_CONFIG`: earlier ones take precedence. Throws a Krb5ConfError. */
export function readKrb5Conf(paths: readonly string[], disk: ConfFiles): Krb5Config {
  const { files, root } = readProfile(paths, disk);
  const one = (key: string): string | undefined => root.section('libdefaults').values.get(key)?.[0];
  const span = (key: string, otherwise: number): number => secondsOf(one(key) ?? '') ?? otherwise;
  const yes = (key: string, otherwise: boolean): boolean => {
    const value = one(key);
    return value === undefined ? otherwise : isYes(value);
  };
  const kdcWords = mapValues(root.section('realms').sections, kdcWordsOf);
  const domains = [...root.section('domain_realm').values];
  const types = typesOf(one('default_tkt_enctypes'), one('permitted_enctypes'));
  const serviceTypes = typesOf(one('default_tgs_enctypes'), one('permitted_enctypes'));
  return {
    files,
    defaultRealm: one('default_realm') ?? null,
    kdcs: mapValues(kdcWords, (words) => words.flatMap((word) => kdcAddressOf(word) ?? [])),
    unsupportedKdcs: mapValues(kdcWords, (words) => words.filter((word) => kdcAddressOf(word) === null)),
    trustPaths: mapValues(root.section('capaths').sections, ({ values }) =>
      mapValues(values, (realms) => wordsOf(realms).filter((realm) => realm !== '.')),
    ),
    defaultCacheName: one('default_ccache_name') ?? null,
    domainRealm: new Map(domains.map(([name, [realm]]) => [name.toLowerCase(), realm!])),
    looksUpKdcs: yes('dns_lookup_kdc', yes('dns_fallback', true)),
    clockSkewSeconds: span('clockskew', 300),
    udpBytesMax: Number(one('udp_preference_limit') ?? 1465) || 0,
    ticketSeconds: span('ticket_lifetime', 86_400),
    renewSeconds: span('renew_lifetime', 0),
    types,
    serviceTypes: serviceTypes.length > 0 ? serviceTypes : types,
    canonicalizes: !/^(n|no|false|f|nil|0|off)$/i.test(one('dns_canonicalize_hostname') ?? 'true'),
    usesReverseNames: yes('rdns', true),
  };
}

/** Looks up the host, and then its nearest parent domain. Returns null if nothing matches. */
export function realmOfHost({ domainRealm }: Pick<Krb5Config, 'domainRealm'>, host: string): string | null {
  const name = host.toLowerCase().replace(/\.$/, '');
  const exact = domainRealm.get(name);
  if (exact !== undefined) return exact;
  for (let dot = name.indexOf('.'); dot >= 0; dot = name.indexOf('.', dot + 1)) {
    const found = domainRealm.get(name.slice(dot)) ?? domainRealm.get(name.slice(dot + 1));
    if (found !== undefined) return found;
  }
  return null;
}

/** Returns the realms between two others, from `[capaths]` or else along the hierarchy of their names. */
export function realmsBetween(
  { trustPaths }: Pick<Krb5Config, 'trustPaths'>,
  from: string,
  to: string,
): readonly string[] {
  const listed = trustPaths.get(from)?.get(to);
  if (listed !== undefined) return listed;
  const ancestry = (realm: string): string[] =>
    realm.split('.').map((_, at, parts) => parts.slice(at).join('.'));
  const up = ancestry(from);
  const down = ancestry(to);
  const common = up.find((realm) => down.includes(realm));
  const path = [
    ...up.filter((realm) => realm === common || !down.includes(realm)),
    ...down.filter((realm) => !up.includes(realm)).reverse(),
  ];
  return path.slice(1, -1);
}
