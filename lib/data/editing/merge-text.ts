import type { Documents } from '@/lib/data/compare/field';
import { readJson } from '@/lib/data/compare/formats/json';
import { readProperties } from '@/lib/data/compare/formats/properties';
import { readYaml } from '@/lib/data/compare/formats/yaml';
import { losesOldParsers } from '@/lib/data/text/yaml-scalars';
import { changedSide, chooseSide, mapSides, type Resolve, type Sides } from './edit';
import { mergeJson } from './merge-json';
import { mergeLines } from './merge-lines';

const byteOrderMark = '\uFEFF';

/** Merges JSON by field, and all other texts by line. Pure. */
export function mergeText(marked: Sides<string>, resolve: Resolve): string {
  const marks = mapSides(marked, (text) => (text.startsWith(byteOrderMark) ? byteOrderMark : ''));
  const sides = mapSides(marked, (text) => (text.startsWith(byteOrderMark) ? text.slice(1) : text));
  return (
    marks[changedSide(marks) ?? 'theirs'] + (mergeJson(sides, resolve) ?? mergeCheckedLines(sides, resolve))
  );
}

/** If both sides add the same key on different lines, the lines merge, but programs read only one of them. */
function mergeCheckedLines(sides: Sides<string>, resolve: Resolve): string {
  const merged = mergeLines(sides, resolve);
  const format = [readJson, readProperties, readYaml].find(
    (read) => accepts(read, sides.mine) && accepts(read, sides.theirs),
  );
  if (format === undefined || merged.trim() === '') return merged;
  const lacksQuotes = format === readYaml && losesOldParsers(merged, sides.mine, sides.theirs);
  if (accepts(format, merged) && !lacksQuotes) return merged;
  return sides[chooseSide(resolve, { kind: 'invalid', place: '', ...sides })];
}

function accepts(read: (text: string) => Documents | null, text: string): boolean {
  try {
    return read(text) !== null;
  } catch {
    return false;
  }
}
