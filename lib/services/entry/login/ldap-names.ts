import type { Entry } from 'ldapts';

/** Names in a directory: of people by an attribute, of groups by their DN. */

export function textsOf(value: Entry[string] | undefined): readonly string[] {
  return [value ?? []].flat().map(String);
}

/** An attribute that has a person's name, with the text around it: `mail`, nothing and `@example.org` in `(mail={user}@example.org)`. */
interface NameSource {
  readonly attribute: string;
  readonly before: string;
  readonly after: string;
}

/** For filters that compare with no readable attribute, such as Active Directory's `(anr={user})`. */
const usualSources = ['sAMAccountName', 'uid'].map((attribute) => ({ attribute, before: '', after: '' }));

/** Those that are the name alone come first. */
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

/** Names of attributes ignore case, and a server answers with its own spelling. */
function valuesOf(entry: Entry, attribute: string): readonly string[] {
  return Object.entries(entry)
    .filter(([name]) => name.toLowerCase() === attribute.toLowerCase())
    .flatMap(([, value]) => textsOf(value));
}

/** The name of the person as the entry spells it. It does not depend on what was typed. Null if the entry shows none. */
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
  // Bytes of UTF-8 are escaped one by one, so adjacent ones are one text.
  return text
    .replace(/(?:\\[\da-f]{2})+/gi, (bytes) =>
      Buffer.from(bytes.replaceAll('\\', ''), 'hex').toString('utf8'),
    )
    .replace(/\\(.)/g, '$1')
    .trim();
}

/** Roles may name a group by its short name, or by its whole DN where several have the same. */
export function groupNames(dns: readonly string[]): readonly string[] {
  return [...new Set(dns.flatMap((dn) => [shortName(dn) ?? dn, dn]))];
}
