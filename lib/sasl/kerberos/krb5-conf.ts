import { encryptionTypes } from './encryption';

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
  /** `dns_canonicalize_hostname` and `rdns`: how host names are resolved for service principals. */
  readonly canonicalizes: boolean;
  readonly usesReverseNames: boolean;
}

export class Krb5ConfError extends Error {
  override readonly name = 'Krb5ConfError';
}

export interface ConfFiles {
  /** Throws if the file does not exist. */
  readText(path: string): string;
  list(folder: string): readonly string[];
}

type Section = Map<string, (string | Section)[]>;

const includesMax = 10;

/** The file names that `includedir` reads. */
const includedName = /^(?:[\w-]+|[^.].*\.conf)$/;

class ConfParser {
  readonly files: string[] = [];
  readonly root: Section = new Map();

  constructor(private readonly disk: ConfFiles) {}

  read(path: string, depth = 0): void {
    if (depth > includesMax) throw new Krb5ConfError(`${path} is included recursively`);
    let content: string;
    try {
      content = this.disk.readText(path);
    } catch (error) {
      throw new Krb5ConfError(`${path} cannot be read: ${(error as Error).message}`);
    }
    this.files.push(path);
    const open: Section[] = [];
    content.split(/\r?\n/).forEach((whole, index) => {
      const line = whole.trim();
      if (line === '' || /^[#;]/.test(line)) return;
      const refuse = (why: string): never => {
        throw new Krb5ConfError(`${path}: line ${index + 1}: ${why}`);
      };
      const include = /^(include|includedir)\s+(\S.*)$/.exec(line);
      if (include !== null && open.length < 2) return this.include(include[1]!, include[2]!, depth);
      if (/^module\s/.test(line) && open.length === 0) return;
      const header = /^\[([^\]]+)\]\*?$/.exec(line);
      if (header !== null) return void open.splice(0, open.length, this.sectionNamed(this.root, header[1]!));
      const section = open.at(-1) ?? refuse('a section such as [libdefaults] is expected first');
      if (/^\}\*?$/.test(line)) return open.length > 1 ? void open.pop() : refuse('a brace closes nothing');
      const relation = /^([^=\s]+)\s*=\s*(.*)$/.exec(line) ?? refuse('name = value is expected');
      const key = relation[1]!.replace(/\*$/, '');
      const value = relation[2]!.trim();
      if (value === '{') return void open.push(this.sectionNamed(section, key));
      const quoted = /^"((?:[^"\\]|\\.)*)"/.exec(value);
      const plain = quoted === null ? value : quoted[1]!.replace(/\\(.)/g, '$1');
      section.set(key, [...(section.get(key) ?? []), plain]);
    });
    if (open.length > 1) throw new Krb5ConfError(`${path}: a brace is not closed`);
  }

  private include(kind: string, named: string, depth: number): void {
    if (kind === 'include') return this.read(named, depth + 1);
    const folder = named.replace(/\/+$/, '');
    let names: readonly string[] = [];
    try {
      names = this.disk.list(folder);
    } catch {
      // A missing folder is ignored.
    }
    for (const name of [...names].sort())
      if (includedName.test(name)) this.read(`${folder}/${name}`, depth + 1);
  }

  private sectionNamed(parent: Section, name: string): Section {
    const found = parent.get(name)?.find((value): value is Section => typeof value !== 'string');
    if (found !== undefined) return found;
    const made: Section = new Map();
    parent.set(name, [...(parent.get(name) ?? []), made]);
    return made;
  }
}

const textsOf = (section: Section | undefined, key: string): string[] =>
  (section?.get(key) ?? []).filter((value): value is string => typeof value === 'string');
const sectionOf = (section: Section | undefined, key: string): Section | undefined =>
  section?.get(key)?.find((value): value is Section => typeof value !== 'string');

const isYes = (value: string): boolean => /^(y|yes|true|t|1|on)$/i.test(value);

const units: Readonly<Record<string, number>> = { d: 86_400, h: 3600, m: 60, s: 1 };

/** Parses `1d 12h`, `36:00` or `600`. Returns null for invalid text. */
export function secondsOf(text: string): number | null {
  if (/^\d+$/.test(text)) return Number(text);
  const clock = /^(\d+):(\d+)(?::(\d+))?$/.exec(text);
  if (clock !== null) return Number(clock[1]) * 3600 + Number(clock[2]) * 60 + Number(clock[3] ?? 0);
  if (!/^(\s*\d+\s*[dhms]\s*)+$/.test(text)) return null;
  return [...text.matchAll(/(\d+)\s*([dhms])/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * units[unit!]!,
    0,
  );
}

/** Parses `host`, `host:port`, `[::1]:88` or `tcp/host`. Returns null for unsupported forms, such as an HTTPS proxy. */
export function kdcAddressOf(text: string): KdcAddress | null {
  if (text.includes('://')) return null;
  const [, kind = '', rest = ''] = /^(?:(tcp|udp)\/)?(.*)$/.exec(text) ?? [];
  const match = /^(?:\[([^\]]+)\]|([^:\s]+|[0-9a-f:]*:[0-9a-f:]*:[0-9a-f:]*))(?::(\d+))?$/i.exec(rest);
  const host = match?.[1] ?? match?.[2];
  return host === undefined ? null : { host, port: Number(match?.[3] ?? 88), isTcpOnly: kind === 'tcp' };
}

const typeFamilies: Readonly<Record<string, readonly number[]>> = {
  aes: [18, 17, 20, 19],
  'aes-sha2': [20, 19],
  'aes256-cts': [18],
  'aes128-cts': [17],
  'aes256-sha2': [20],
  'aes128-sha2': [19],
};

function typesOf(defaults: Section | undefined): number[] {
  const all = encryptionTypes.map(({ id }) => id);
  const keys = ['permitted_enctypes', 'default_tgs_enctypes', 'default_tkt_enctypes'];
  const listed = keys.flatMap((key) => textsOf(defaults, key).slice(0, 1))[0];
  const names = (listed ?? 'DEFAULT')
    .toLowerCase()
    .split(/[\s,]+/)
    .filter((name) => name !== '');
  const chosen: number[] = [];
  for (const name of names) {
    const bare = name.replace(/^[+-]/, '');
    const known = encryptionTypes.find((type) => type.name === bare);
    const ids = bare === 'default' ? all : (typeFamilies[bare] ?? (known === undefined ? [] : [known.id]));
    for (const id of ids) {
      const at = chosen.indexOf(id);
      if (name.startsWith('-') && at >= 0) chosen.splice(at, 1);
      else if (!name.startsWith('-') && at < 0) chosen.push(id);
    }
  }
  return chosen;
}

/** Merges the files as for `KRB5_CONFIG`: earlier ones take precedence. Throws a Krb5ConfError. */
export function readKrb5Conf(paths: readonly string[], disk: ConfFiles): Krb5Config {
  const parser = new ConfParser(disk);
  for (const path of paths) parser.read(path);
  const defaults = sectionOf(parser.root, 'libdefaults');
  const one = (key: string): string | undefined => textsOf(defaults, key)[0];
  const span = (key: string, otherwise: number): number => secondsOf(one(key) ?? '') ?? otherwise;
  const yes = (key: string, otherwise: boolean): boolean => {
    const value = one(key);
    return value === undefined ? otherwise : isYes(value);
  };
  const realms = sectionOf(parser.root, 'realms') ?? (new Map() as Section);
  const kdcs = new Map<string, KdcAddress[]>();
  for (const name of realms.keys()) {
    const realm = sectionOf(realms, name);
    const texts = [
      ...textsOf(realm, 'kdc'),
      ...textsOf(realm, 'primary_kdc'),
      ...textsOf(realm, 'master_kdc'),
    ];
    const addresses = [...new Set(texts.flatMap((text) => text.split(/[\s,]+/)))].map(kdcAddressOf);
    kdcs.set(
      name,
      addresses.filter((address) => address !== null),
    );
  }
  const domains = sectionOf(parser.root, 'domain_realm') ?? (new Map() as Section);
  return {
    files: parser.files,
    defaultRealm: one('default_realm') ?? null,
    kdcs,
    domainRealm: new Map(
      [...domains.keys()].map((name) => [name.toLowerCase(), textsOf(domains, name)[0] ?? '']),
    ),
    looksUpKdcs: yes('dns_lookup_kdc', true),
    clockSkewSeconds: span('clockskew', 300),
    udpBytesMax: Number(one('udp_preference_limit') ?? 1465) || 0,
    ticketSeconds: span('ticket_lifetime', 86_400),
    renewSeconds: span('renew_lifetime', 0),
    types: typesOf(defaults),
    canonicalizes: !/^(n|no|false|f|0|off)$/i.test(one('dns_canonicalize_hostname') ?? 'true'),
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
