import type { Entry } from 'ldapts';

export function textsOf(value: Entry[string] | undefined): readonly string[] {
  return [value ?? []].flat().map(String);
}

/** An attribute with a user name, and the text around the name, as in `(mail={user}@example.org)`. */
interface NameSource {
  readonly attribute: string;
  readonly before: string;
  readonly after: string;
}

/** Fallbacks for filters that use no readable attribute, such as Active Directory's `(anr={user})`. */
const usualSources = ['sAMAccountName', 'uid'].map((attribute) => ({ attribute, before: '', after: '' }));

/** Attributes that contain only the name come first. */
function nameSources(userFilter: string): readonly NameSource[] {
  const comparisons = userFilter.matchAll(/\(\s*([\w-]+)[\w:.;-]*\s*=([^()*]*)\{user\}([^()*]*)\)/g);
  const found = [...comparisons].map(([, attribute, before, after]) => ({
    attribute: attribute!,
    before: before!.trim(),
    after: after!.trim(),
  }));
  const isWhole = ({ before, after }: NameSource): boolean => before === '' && after === '';
  return [...found.filter(isWhole), ...found.filter((source) => !isWhole(source)), ...usualSources];
}

export const nameAttributes = (userFilter: string): readonly string[] => [
  ...new Set(nameSources(userFilter).map(({ attribute }) => attribute)),
];

/** Attribute names are case-insensitive, and the server replies with its own spelling. */
function valuesOf(entry: Entry, attribute: string): readonly string[] {
  return Object.entries(entry)
    .filter(([name]) => name.toLowerCase() === attribute.toLowerCase())
    .flatMap(([, value]) => textsOf(value));
}

/** Returns the user name as the entry spells it, regardless of what was typed, or null if the entry has none. */
export function nameIn(entry: Entry, userFilter: string): string | null {
  for (const { attribute, before, after } of nameSources(userFilter))
    for (const text of valuesOf(entry, attribute)) {
      const name = text.slice(before.length, text.length - after.length);
      if (name !== '' && `${before}${name}${after}`.toLowerCase() === text.toLowerCase()) return name;
    }
  return null;
}

/** `example.org` for `ou=people,dc=example,dc=org`. */
export function domainOf(base: string): string | null {
  const parts = [...base.matchAll(/(?:^|,)\s*dc\s*=\s*([^,]+?)\s*(?=,|$)/gi)].map(([, part]) => part!);
  return parts.length === 0 ? null : parts.join('.');
}

/** The first name in a DN: `sre` for `cn=sre,ou=groups,dc=example,dc=org`. */
function shortName(dn: string): string | null {
  const [, text] = /^[^=,]+=((?:\\.|[^,+\\])*)/.exec(dn) ?? [];
  if (text === undefined) return null;
  // UTF-8 bytes are escaped one by one, so adjacent escapes are decoded together.
  return text
    .replace(/(?:\\[\da-f]{2})+/gi, (bytes) =>
      Buffer.from(bytes.replaceAll('\\', ''), 'hex').toString('utf8'),
    )
    .replace(/\\(.)/g, '$1')
    .trim();
}

/** Roles may name a group by its short name, or by its full DN if the short name is ambiguous. */
export function groupNames(dns: readonly string[]): readonly string[] {
  return [...new Set(dns.flatMap((dn) => [shortName(dn) ?? dn, dn]))];
}
