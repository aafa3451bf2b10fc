import { pathError } from '@/lib/protocol/path';

/** Matches the names that begin with the prefix, which is never empty. */
export interface NamePrefix {
  readonly prefix: string;
}

/** A string matches itself, and null matches any name. */
export type NamePattern = string | NamePrefix | null;

/**
 * A path pattern: literal names, `*` for one whole name, and a final `/**` for a znode and its descendants.
 * `/app/**` does not match `/apple`. In access rules, a name can also end with `*`.
 */
export interface PathPattern<Name extends NamePattern = NamePattern> {
  readonly text: string;
  readonly names: readonly Name[];
  readonly isDeep: boolean;
}

/** Unlike `pathNames`, keeps an empty last name: the path of a sequential create may end with a slash. */
const namesOf = (path: string): string[] => (path === '/' ? [] : path.slice(1).split('/'));

const withoutDeepEnd = (text: string): string =>
  text.endsWith('/**') ? text.slice(0, -'/**'.length) || '/' : text;

function patternError(text: string, nameError: (name: string) => string | null): string | null {
  const path = withoutDeepEnd(text);
  const fault = pathError(path);
  if (fault !== null) return fault;
  for (const name of namesOf(path)) {
    if (name === '**') return '** is allowed only at the end';
    const error = name.includes('*') && name !== '*' ? nameError(name) : null;
    if (error !== null) return error;
  }
  return null;
}

/** Returns why `text` is not valid for `pathPattern`, or null if it is valid. */
export function pathPatternError(text: string): string | null {
  return patternError(text, (name) => `* matches one whole name and cannot be part of "${name}"`);
}

/** Returns why `text` is not valid for `accessPattern`, or null if it is valid. */
export function accessPatternError(text: string): string | null {
  return patternError(text, (name) =>
    name.indexOf('*') === name.length - 1
      ? null
      : `* must be a whole name or its last character, but "${name}" has it elsewhere`,
  );
}

/** Only a whole name is a wildcard. Any other `*` is literal, so the text may contain the path of a real znode. */
export function pathPattern(text: string): PathPattern<string | null> {
  const names = namesOf(withoutDeepEnd(text)).map((name) => (name === '*' ? null : name));
  return { text, isDeep: text.endsWith('/**'), names };
}

/** Parses a valid path of a role, a token, a mask or an approval rule, in which a name can end with `*`. */
export function accessPattern(text: string): PathPattern {
  const pattern = pathPattern(text);
  const names = pattern.names.map((name) => (name?.endsWith('*') ? { prefix: name.slice(0, -1) } : name));
  return { ...pattern, names };
}

function nameText(name: NamePattern): string {
  return typeof name === 'string' ? name : `${name?.prefix ?? ''}*`;
}

export function patternOfNames(names: readonly NamePattern[], isDeep: boolean): PathPattern {
  const path = names.map((name) => `/${nameText(name)}`).join('');
  return { text: isDeep ? `${path}/**` : path || '/', names, isDeep };
}

export function matchesName(pattern: NamePattern, name: string): boolean {
  if (pattern === null) return true;
  return typeof pattern === 'string' ? pattern === name : name.startsWith(pattern.prefix);
}

/** Returns the pattern of the names that match both, or undefined if there are none. */
export function intersectNames(left: NamePattern, right: NamePattern): NamePattern | undefined {
  if (left === null || right === null) return left ?? right;
  if (typeof left === 'string') return matchesName(right, left) ? left : undefined;
  if (typeof right === 'string') return matchesName(left, right) ? right : undefined;
  if (left.prefix.startsWith(right.prefix)) return left;
  return right.prefix.startsWith(left.prefix) ? right : undefined;
}

/** Whether the pattern and the path match up to the length of the shorter one. */
function prefixMatches({ names }: PathPattern, path: readonly string[]): boolean {
  const common = Math.min(names.length, path.length);
  for (let at = 0; at < common; at += 1) if (!matchesName(names[at]!, path[at]!)) return false;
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
    if (name === null) continue;
    if (typeof name === 'string' && name.length !== end - start) return false;
    // A prefix has no slash, so it cannot match beyond the name.
    if (!path.startsWith(typeof name === 'string' ? name : name.prefix, start)) return false;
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

/** Returns which children of this znode match or lead to a match, or undefined if none does. */
export function childPattern(pattern: PathPattern, path: string): NamePattern | undefined {
  if (!mayMatchDescendant(pattern, path)) return undefined;
  return pattern.names[namesOf(path).length] ?? null;
}

/** Returns the pattern of the paths that match both, or null if there are none. */
export function intersectPatterns(left: PathPattern, right: PathPattern): PathPattern | null {
  const [short, long] = left.names.length <= right.names.length ? [left, right] : [right, left];
  if (short.names.length < long.names.length && !short.isDeep) return null;
  const names = long.names.map((name, at) => intersectNames(name, short.names[at] ?? null));
  if (!names.every((name) => name !== undefined)) return null;
  return patternOfNames(names, left.isDeep && right.isDeep);
}

const literalSource = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

function nameSource(name: NamePattern): string {
  if (name === null) return '[^/]+';
  return typeof name === 'string' ? literalSource(name) : `${literalSource(name.prefix)}[^/]*`;
}

/** Returns a regular expression for the paths that begin with the chroot and these names. */
export function pathPrefixSource(chroot: string, names: readonly NamePattern[]): string {
  return `^${literalSource(chroot)}${names.map((name) => `/${nameSource(name)}`).join('')}(?:/|$)`;
}
