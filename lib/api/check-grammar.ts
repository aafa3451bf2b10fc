import { pathPatternError } from '@/lib/access/path-pattern';
import { parseDuration } from '@/lib/base/duration';
import { parseJsonPath as parseSteps } from '@/lib/base/json-path';
import { pathNames } from '@/lib/protocol/path';

/** Parsers for the fields of a check, shared by the form and the schemas. Each returns null for invalid text. */

export const checkNameMax = 100;

const comparisons: Readonly<Record<string, (count: number, limit: number) => boolean>> = {
  '>=': (count, limit) => count >= limit,
  '<=': (count, limit) => count <= limit,
  '>': (count, limit) => count > limit,
  '<': (count, limit) => count < limit,
  '!=': (count, limit) => count !== limit,
};

/** `3`, `>=3` or `2..5`. */
export function parseCount(text: string): ((count: number) => boolean) | null {
  const [, least, most] = /^\s*(\d{1,10})\s*\.\.\s*(\d{1,10})\s*$/.exec(text) ?? [];
  if (Number(least) <= Number(most)) return (count) => count >= Number(least) && count <= Number(most);
  const [, sign = '=', limit] = /^([<>=]=?|!=)?\s*(\d{1,10})$/.exec(text.trim()) ?? [];
  if (limit === undefined) return null;
  return (count) => comparisons[sign]?.(count, Number(limit)) ?? count === Number(limit);
}

/** Parses a positive duration such as `90s`, `1h30m` or `2d` into milliseconds. */
export function parseAge(text: string): number | null {
  const ms = parseDuration(text, ['s', 'm', 'h', 'd']);
  return ms !== null && ms > 0 ? ms : null;
}

/** Parses a JSON path that selects one value, so wildcards are not valid. */
export function parseValuePath(text: string): (string | number)[] | null {
  const steps = parseSteps(text);
  if (steps === null || steps.some(({ kind }) => kind === 'wildcard')) return null;
  return steps.map((step) => (step.kind === 'index' ? Number(step.text) : step.text));
}

/** Returns why the text is not a valid path for a check, or null. `*` matches one name. */
export const checkPathError = (text: string): string | null =>
  /\/\*\*(\/|$)/.test(text) ? 'a check cannot have **; write * for each level' : pathPatternError(text);

/** The path up to its first `*`. A check reads nothing outside of it. */
export const rootOf = (path: string): string => path.replace(/\/\*.*/s, '') || '/';

export const hasWildcard = (path: string): boolean => rootOf(path) !== path;

const stars = (path: string): number => path.split('*').length - 1;

export interface OtherClusterPath {
  readonly cluster: string;
  readonly path: string;
}

/** `staging:/app`. Its path has no `*`, or as many as the check's own. */
export function parseSameAs(text: string, ownPath: string): OtherClusterPath | null {
  const [, cluster, path] = /^([a-z0-9][a-z0-9-]*):\s*(\/.*)$/s.exec(text) ?? [];
  if (cluster === undefined || path === undefined || checkPathError(path) !== null) return null;
  return [0, stars(ownPath)].includes(stars(path)) ? { cluster, path } : null;
}

/** Maps a path that matches `pattern` to the other cluster. If `other` has no `*`, it replaces the pattern's root. */
export function counterpart(path: string, pattern: string, other: string): string {
  if (stars(other) === 0)
    return `/${[...pathNames(other), ...pathNames(path).slice(pathNames(rootOf(pattern)).length)].join('/')}`;
  const matched = pathNames(path).filter((_, at) => pathNames(pattern)[at] === '*');
  return other.replaceAll('*', () => matched.shift()!);
}
