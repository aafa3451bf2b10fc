import { formatOf } from '@/lib/data/formats/detect';
import { structureOf } from '@/lib/data/formats/structure';
import { losesOldParsers } from '@/lib/data/formats/yaml-scalars';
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
  const format = formatOf(sides.mine);
  const isValid = (text: string): boolean => structureOf(text, format, Infinity) !== null;
  if (merged.trim() === '' || !isValid(sides.mine) || !isValid(sides.theirs)) return merged;
  const lacksQuotes = format === 'yaml' && losesOldParsers(merged, sides.mine, sides.theirs);
  if (isValid(merged) && !lacksQuotes) return merged;
  return sides[chooseSide(resolve, { kind: 'invalid', place: '', ...sides })];
}
