import { mapSides, type Resolve, type Sides } from './edit';
import { chosenItems, mergeSequence } from './merge-sequence';

/** Null for a single line. Mixed line ends are split at LF, so that each line keeps its CR. */
function separatorOf(text: string): string | null {
  const [first = null, other] = new Set(text.match(/\r\n|\r|\n/g));
  return other === undefined ? first : '\n';
}

/** The key of a setting, or the tag of an element. */
const headOf = (line: string): string | undefined => /^[^=:>]+[=:>]/.exec(line)?.[0];

/** Merges texts line by line. If one side converted the line ends, the result has the new ones. Pure. */
export function mergeLines(sides: Sides<string>, resolve: Resolve): string {
  const { base, mine, theirs } = mapSides(sides, separatorOf);
  const separator = (theirs === base ? (mine ?? base) : (theirs ?? mine)) ?? '\n';
  const regions = mergeSequence(
    mapSides(sides, (text) => text.split(separatorOf(text) ?? '\n')),
    {
      keyOf: (line: string) => line,
      isEditOf: (before, after) => headOf(before) !== undefined && headOf(before) === headOf(after),
      isNested: [sides.mine, sides.theirs].some((text) => /^[ \t[-]|\\$/m.test(text)),
    },
  );
  const lines = regions.flatMap((region) => {
    if ('merged' in region) return region.merged;
    const { overlap, at } = region;
    const texts = mapSides(overlap, (side) => (side.length === 0 ? null : side.join('\n')));
    const allowsBoth = !texts.base && texts.mine !== null && texts.theirs !== null;
    return chosenItems(overlap, resolve({ kind: 'line', place: String(at + 1), ...texts, allowsBoth }));
  });
  return lines.join(separator);
}
