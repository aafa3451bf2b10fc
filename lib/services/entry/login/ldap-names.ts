import { Filter, type Entry } from 'ldapts';
import { dnKey, domainOf, shortNameOf } from '@/lib/access/dn';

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
export function valuesOf(entry: Entry, attribute: string): readonly string[] {
  return Object.entries(entry)
    .filter(([name]) => name.toLowerCase() === attribute.toLowerCase())
    .flatMap(([, value]) => [value].flat().map(String));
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

/** Matches the entries that could have this user name. */
export function namedFilter(userFilter: string, name: string): string {
  const parts = nameSources(userFilter).map(
    ({ attribute, before, after }) => `(${attribute}=${before}${Filter.escape(name)}${after})`,
  );
  return `(|${parts.join('')})`;
}

export interface QualifiedName {
  readonly account: string;
  /** In lower case. */
  readonly domain: string;
  /** `ann@corp.example`, as opposed to `CORP\ann`. */
  readonly isPrincipal: boolean;
}

/** Splits a name as Windows accepts it. Returns null if it has no domain. */
export function qualifiedName(typed: string): QualifiedName | null {
  const { domain, account } =
    (
      /^(?<domain>[^\\@]+)\\(?<account>[^\\@]+)$/.exec(typed) ??
      /^(?<account>[^\\@]+)@(?<domain>[^\\@]+)$/.exec(typed)
    )?.groups ?? {};
  if (domain === undefined || account === undefined) return null;
  return { account, domain: domain.toLowerCase(), isPrincipal: typed.includes('@') };
}

/** Active Directory computes this attribute as `CORP\ann`. */
export const netbiosAttribute = 'msDS-PrincipalName';

/** A domain has its DNS name and a short name, which is the first label unless the directory reports another. */
export function isInDomain(entry: Entry, domain: string): boolean {
  const own = domainOf(entry.dn);
  const reported = qualifiedName(valuesOf(entry, netbiosAttribute)[0] ?? '')?.domain;
  return domain === own || domain === (reported ?? own?.split('.')[0]);
}

/** Roles may name a group by its short name, or by its full DN if the short name is ambiguous. */
export function groupNames(dns: readonly string[]): readonly string[] {
  const namesOf = (dn: string): string[] => {
    const short = shortNameOf(dn);
    // A group must not pass for another one by having that group's DN as its name.
    return short === null || dnKey(short) !== null ? [dn] : [short, dn];
  };
  return [...new Set(dns.flatMap(namesOf))];
}
