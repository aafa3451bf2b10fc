import {
  accessPattern,
  accessPatternError,
  intersectPatterns,
  mayMatchDescendant,
  patternMatchesPath,
  patternOfNames,
  type PathPattern,
} from '@/lib/access/path-pattern';
import { joinPath } from '@/lib/protocol/path';

/** The ignored paths of a watch. They are patterns like those of roles, but each always covers whole subtrees. Pure. */

/** A final slash, which no path has, marks a literal path. */
const subtreePattern = (text: string): PathPattern =>
  patternOfNames(text.endsWith('/') ? text.slice(1, -1).split('/') : accessPattern(text).names, true);

/** As a pattern, `*` or `**` directly after the watched path would hide the whole watch. So it is a name, as in Dubbo's `/dubbo/*`. */
export const isLiteralStar = (watched: string, text: string): boolean =>
  text === joinPath(watched, '*') || text === joinPath(watched, '**');

const markedLists = new WeakMap<readonly string[], readonly string[]>();

/** Turns the ignored paths of a watch into a list that has the same meaning without that watch. */
export function ignoredPatterns(watched: string, ignored: readonly string[] = []): readonly string[] {
  if (ignored.length === 0) return ignored;
  const marked =
    markedLists.get(ignored) ?? ignored.map((text) => (isLiteralStar(watched, text) ? `${text}/` : text));
  markedLists.set(ignored, marked);
  return marked;
}

/** Scans test every znode and every change against the same list. */
const parsedLists = new WeakMap<readonly string[], readonly PathPattern[]>();

export function isIgnored(ignored: readonly string[] | undefined, path: string): boolean {
  if (ignored === undefined || ignored.length === 0) return false;
  let patterns = parsedLists.get(ignored);
  if (patterns === undefined) parsedLists.set(ignored, (patterns = ignored.map(subtreePattern)));
  return patterns.some((pattern) => patternMatchesPath(pattern, path));
}

/** Returns those that can match a descendant of this znode. */
export const ignoredWithin = (ignored: readonly string[], path: string): string[] =>
  ignored.filter((text) => mayMatchDescendant(subtreePattern(text), path));

/** Returns why a path below the watched one is not a valid pattern, or null. The watched path is literal, and so is a `*` within an encoded URL. */
export const ignoredPatternError = (watched: string, text: string): string | null =>
  accessPatternError(
    (watched === '/' ? text : text.slice(watched.length)).replaceAll(/[^/]*%3A[^/]*/gi, 'url'),
  );

/** Sorts them, and drops each one that another covers. */
export function widestIgnored(ignored: readonly string[]): string[] {
  const all = [...ignored].sort().map((text) => ({ text, pattern: subtreePattern(text) }));
  const covers = (wide: PathPattern, narrow: PathPattern): boolean =>
    intersectPatterns(wide, narrow)?.text === narrow.text;
  const isCovered = (pattern: PathPattern, index: number): boolean =>
    all.some((other, at) =>
      other.pattern.text === pattern.text ? at < index : covers(other.pattern, pattern),
    );
  return all.filter(({ pattern }, index) => !isCovered(pattern, index)).map(({ text }) => text);
}
