import { patternFault } from '@/lib/access/path-pattern';
import { parseDuration } from '@/lib/base/duration';

/** The small notations of a check. The form and the schemas share them. Each parser returns null for a text of another shape. */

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

/** `$.state`, `$.hosts[0].name` or `$['a.b']`: the steps to one value. */
export function parseJsonPath(text: string): (string | number)[] | null {
  if (!text.startsWith('$')) return null;
  const steps = [...text.slice(1).matchAll(/\.([^.[\]*]+)|\[(\d{1,9})\]|\['([^']*)'\]|\["([^"]*)"\]/gy)];
  if (`$${steps.map(([whole]) => whole).join('')}` !== text) return null;
  return steps.map(([, name, index, single, double]) => name ?? single ?? double ?? Number(index));
}

/** Why a text is no path of a check, in which `*` stands for one name. */
export const checkPathFault = (text: string): string | null =>
  /\/\*\*(\/|$)/.test(text) ? 'a check cannot have **; write * for each level' : patternFault(text);

/** The path up to its first `*`. A check reads nothing outside of it. */
export const rootOf = (path: string): string => path.replace(/\/\*.*/s, '') || '/';

const stars = (path: string): number => path.split('*').length - 1;

export interface OtherPlace {
  readonly cluster: string;
  readonly path: string;
}

/** `staging:/app`. Its path has no `*`, or as many as the check's own. */
export function parseSameAs(text: string, ownPath: string): OtherPlace | null {
  const [, cluster, path] = /^([a-z0-9][a-z0-9-]*):\s*(\/.*)$/s.exec(text) ?? [];
  if (cluster === undefined || path === undefined || checkPathFault(path) !== null) return null;
  return [0, stars(ownPath)].includes(stars(path)) ? { cluster, path } : null;
}

/** Where a znode that the pattern matches is at the other place. Without `*`, that place stands for the pattern's root. */
export function counterpart(path: string, pattern: string, other: string): string {
  const names = (text: string): string[] => text.split('/').filter((name) => name !== '');
  if (stars(other) === 0)
    return `/${[...names(other), ...names(path).slice(names(rootOf(pattern)).length)].join('/')}`;
  const matched = names(path).filter((_, at) => names(pattern)[at] === '*');
  return other.replaceAll('*', () => matched.shift()!);
}
