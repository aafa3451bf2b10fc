import { cutEnd, cutStart, fromParts, shortLengthMax, type MarkedChange } from './marked-change';
import { boundedDiff, type Hunk, type SequenceDiff } from './sequence-diff';
import { textDiff } from './text-diff';

/** Turns the editor's diff into differences that fit on a line each. Pure. */

const excerptLengthMax = 80;
const contextLength = 24;
/** Changed words that are at most this far apart are one difference, as in `Asia/Shanghai`. */
const gapMax = 2;
/** A list computes many rows in the console's own process, so each gets a small part of the editor's budget. */
const rowStepsMax = 100_000;

export const rowDiff = (): SequenceDiff => boundedDiff(rowStepsMax);

const onOneLine = (text: string): string => text.replace(/\r?\n\s*/g, '↵');

function shortened(text: string): string {
  if (text.length <= excerptLengthMax) return onOneLine(text);
  return `${onOneLine(text.slice(0, excerptLengthMax).replace(/[\ud800-\udbff]$/, ''))}…`;
}

/** Shows the start of each text, without comparing them. Undefined is a side that does not exist. */
export const excerpts = (before: string | undefined, after: string | undefined): MarkedChange => ({
  ...(before !== undefined && { before: shortened(before) || '""' }),
  ...(after !== undefined && { after: shortened(after) || '""' }),
});

/** The ranges that a reader counts as one difference each. Short texts have one at most, because they are shown whole. */
export function differences(before: string, after: string, diff?: SequenceDiff): Hunk[] {
  const isShort = Math.max(before.length, after.length) <= shortLengthMax;
  const merged: Hunk[] = [];
  for (const hunk of textDiff(before, after, diff)) {
    const last = merged.at(-1);
    const isNear = last && hunk[0] - last[1] <= gapMax && !before.slice(last[1], hunk[0]).includes('\n');
    if (last && (isShort || isNear)) {
      last[1] = hunk[1];
      last[3] = hunk[3];
    } else merged.push(hunk);
  }
  return merged;
}

/** Returns one of the `differences`, with the unchanged text around it on its line. */
export function markedChange(
  before: string,
  after: string,
  all: readonly Hunk[],
  index: number,
): MarkedChange {
  const [fromA, toA, fromB, toB] = all[index]!;
  const removed = shortened(before.slice(fromA, toA));
  const added = shortened(after.slice(fromB, toB));
  if (all.length === 1 && Math.max(before.length, after.length) <= excerptLengthMax)
    return fromParts({
      lead: onOneLine(before.slice(0, fromA)),
      removed,
      added,
      trail: onOneLine(before.slice(toA)),
    });
  let from = fromA;
  let to = toA;
  const first = Math.max(all[index - 1]?.[1] ?? 0, fromA - contextLength);
  const last = Math.min(all[index + 1]?.[0] ?? before.length, toA + contextLength);
  while (from > first && before[from - 1] !== '\n') from -= 1;
  while (to < last && !/[\r\n]/.test(before[to]!)) to += 1;
  // A neighbouring insertion takes no room in the old text.
  const isFirst = from === 0 && index === 0;
  const isLast = to === before.length && index === all.length - 1;
  return fromParts({
    lead: isFirst ? before.slice(0, fromA) : cutStart(before.slice(0, fromA), from),
    removed,
    added,
    trail: isLast ? before.slice(toA) : cutEnd(before.slice(toA), to - toA),
  });
}

/** Returns the first difference of two texts for a row, and counts the other ones. */
export function firstChange(
  before: string | undefined,
  after: string | undefined,
): MarkedChange & { readonly moreInText?: number } {
  if (before === undefined || after === undefined || before === after) return excerpts(before, after);
  const all = differences(before, after, rowDiff());
  return { ...markedChange(before, after, all, 0), ...(all.length > 1 && { moreInText: all.length - 1 }) };
}
