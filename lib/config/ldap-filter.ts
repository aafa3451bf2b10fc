import { FilterParser } from 'ldapts';

/** Validates the configured LDAP filters, and converts the placeholders of Spring, Tomcat and Grafana to ours. */

export type FilterKind = 'user' | 'group';

const comparison = /\(([\w-]*)([\w:.-]*[~<>]?=)([^()]*)\)/g;
/** Everything that some product replaces. Sent to the directory as it is, it would match nothing. */
const placeholder = /[$#%]?\{+[^{}()]*\}+|%\[\d\]s|%[a-z]\w*|\$\w+|^\?$|^<\w+>$/gi;
const positional = /^(?:\{[01]\}|%s|%\[1\]s)$/;
const holdsDn = /^(?:member|uniqueMember|roleOccupant|owner)$/i;
const holdsName = /^(?:memberUid|uid|cn|sAMAccountName)$/i;

/** Products disagree on what a position means, so the attribute decides where it can. */
function meaningInGroups(found: string, attribute: string, value: string): string {
  // As in (member=uid=%s,ou=people,dc=example,dc=org).
  if (found !== value.trim()) return '{user}';
  if (holdsDn.test(attribute)) return '{dn}';
  if (/^memberUid$/i.test(attribute)) return '{user}';
  return { '{0}': '{dn}', '{1}': '{user}' }[found] ?? found;
}

/** Returns the filter in parentheses, with `{user}` and `{dn}` in place of the placeholders that it can convert. */
export function normalizedFilter(text: string, kind: FilterKind): string {
  const filter = text.trim().startsWith('(') ? text.trim() : `(${text.trim()})`;
  return filter.replace(comparison, (_, attribute: string, operator: string, value: string) => {
    const converted = value.replace(placeholder, (found) => {
      if (!positional.test(found)) return found;
      return kind === 'user' ? '{user}' : meaningInGroups(found, attribute, value);
    });
    return `(${attribute}${operator}${converted})`;
  });
}

function isFilter(text: string): boolean {
  try {
    FilterParser.parseString(text);
    return true;
  } catch {
    return false;
  }
}

function canMatchMember(attribute: string, value: string): boolean {
  if (holdsDn.test(attribute) && !value.includes('=')) return value.trim() === '{dn}';
  if (value.includes('{dn}')) return !holdsName.test(attribute);
  return value.includes('{user}');
}

/** Returns why the filter cannot work, or null. */
export function filterError(text: string, kind: FilterKind): string | null {
  const filter = normalizedFilter(text, kind);
  const known = kind === 'user' ? ['{user}'] : ['{user}', '{dn}'];
  const comparisons = [...filter.matchAll(comparison)];
  const unknown =
    /%\(\w+\)s/.exec(filter)?.[0] ??
    comparisons
      .flatMap(([, , , value]) => value!.match(placeholder) ?? [])
      .find((one) => !known.includes(one));
  if (unknown !== undefined)
    return `has the unknown placeholder ${unknown}; use ${known.join(' or ')}. To match this text literally, write \\${unknown.charCodeAt(0).toString(16)} for its ${unknown[0]}`;
  if (!isFilter(filter))
    return `must be an LDAP filter such as ${kind === 'user' ? '(uid={user})' : '(member={dn})'}`;
  if (kind === 'user')
    return /=\s*\{user\}\s*\)/.test(filter)
      ? null
      : 'must compare an attribute with {user}, such as (uid={user})';
  return comparisons.some(([, attribute, , value]) => canMatchMember(attribute!, value!))
    ? null
    : 'must find the groups of one user, by DN as in (member={dn}) or by name as in (memberUid={user})';
}
