import { pathError } from '@/lib/protocol/path';

/**
 * A path pattern in a role: literal names, `*` for one whole name, and a final `/**` for a znode and its descendants.
 * Only whole names match: `/app/**` does not match `/apple`.
 */
export interface PathPattern {
  readonly text: string;
  /** Null matches any name. */
  readonly names: readonly (string | null)[];
  readonly isDeep: boolean;
}

/** Unlike `pathNames`, keeps an empty last name: the path of a sequential create may end with a slash. */
const namesOf = (path: string): string[] => (path === '/' ? [] : path.slice(1).split('/'));

/** Returns why `text` is not a valid pattern, or null if it is valid. */
export function pathPatternError(text: string): string | null {
  const path = text.endsWith('/**') ? text.slice(0, -'/**'.length) || '/' : text;
  const fault = pathError(path);
  if (fault !== null) return fault;
  const invalid = namesOf(path).find((name) => name.includes('*') && name !== '*');
  if (invalid === undefined) return null;
  return invalid === '**'
    ? '** is allowed only at the end'
    : `* matches one whole name and cannot be part of "${invalid}"`;
}

/** `text` must be a valid pattern. */
export function pathPattern(text: string): PathPattern {
  const isDeep = text.endsWith('/**');
  const path = isDeep ? text.slice(0, -'/**'.length) || '/' : text;
  return { text, isDeep, names: namesOf(path).map((name) => (name === '*' ? null : name)) };
}

/** Whether the pattern and the path match up to the length of the shorter one. */
function prefixMatches({ names }: PathPattern, path: readonly string[]): boolean {
  const common = Math.min(names.length, path.length);
  for (let at = 0; at < common; at += 1) if (names[at] !== null && names[at] !== path[at]) return false;
  return true;
}

/** Allocates nothing, because walks call it for millions of znodes. */
export function patternMatchesPath({ names, isDeep }: PathPattern, path: string): boolean {
  let end = path === '/' ? 1 : 0;
  for (const name of names) {
    if (end >= path.length) return false;
    const start = end + 1;
    const slash = path.indexOf('/', start);
    end = slash < 0 ? path.length : slash;
    if (name !== null && (name.length !== end - start || !path.startsWith(name, start))) return false;
  }
  return isDeep || end >= path.length;
}

/** Whether the pattern matches this znode and all of its present and future descendants. */
export function patternCoversSubtree(pattern: PathPattern, path: string): boolean {
  return pattern.isDeep && patternMatchesPath(pattern, path);
}

/** Whether the pattern could match a descendant of this znode. */
export function mayMatchDescendant(pattern: PathPattern, path: string): boolean {
  const names = namesOf(path);
  return (pattern.isDeep || names.length < pattern.names.length) && prefixMatches(pattern, names);
}

/** Returns which child of this znode matches or leads to a match: any (`null`), one name, or none (`undefined`). */
export function childName(pattern: PathPattern, path: string): string | null | undefined {
  if (!mayMatchDescendant(pattern, path)) return undefined;
  return pattern.names[namesOf(path).length] ?? null;
}

/** Returns the pattern of the paths that match both, or null if there are none. */
export function intersectPatterns(left: PathPattern, right: PathPattern): PathPattern | null {
  const [short, long] = left.names.length <= right.names.length ? [left, right] : [right, left];
  if (short.names.length < long.names.length && !short.isDeep) return null;
  const names = long.names.map((name, at) => name ?? short.names[at] ?? null);
  if (short.names.some((name, at) => name !== null && name !== names[at])) return null;
  const isDeep = left.isDeep && right.isDeep;
  const path = names.map((name) => `/${name ?? '*'}`).join('');
  return { text: isDeep ? `${path}/**` : path || '/', names, isDeep };
}

/** Returns a regular expression for the paths that begin with the chroot and these names. Null matches any name. */
export function pathPrefixSource(chroot: string, names: readonly (string | null)[]): string {
  const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return `^${literal(chroot)}${names.map((name) => `/${name === null ? '[^/]+' : literal(name)}`).join('')}(?:/|$)`;
}
