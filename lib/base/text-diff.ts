import { boundedDiff, type Hunk } from './sequence-diff';

const lines = /[^\n]*\n|[^\n]+/g;
/**
 * A number keeps its sign and its dots, so an IP address or a version is one word. Each Chinese character counts as a word, and so
 * does each part of a long token such as Base64.
 */
const words =
  /(?:(?<![\w-])-(?=\d))?(?:[\w\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\p{M}]|(?<=\d)\.(?=\d)){1,64}|[^]/gu;

function split(text: string, from: number, to: number, pattern: RegExp) {
  const parts = text.slice(from, to).match(pattern) ?? [];
  const offsets = [from];
  for (const part of parts) offsets.push(offsets.at(-1)! + part.length);
  return { parts, offsets };
}

/** The ranges that differ: first by line, then by word. Pure. */
export function textDiff(before: string, after: string, diff = boundedDiff()): Hunk[] {
  const refined = (range: Hunk, pattern: RegExp): Hunk[] => {
    if (range[0] === range[1] || range[2] === range[3]) return [range];
    const a = split(before, range[0], range[1], pattern);
    const b = split(after, range[2], range[3], pattern);
    return diff(a.parts, b.parts).map(([fromA, toA, fromB, toB]) => [
      a.offsets[fromA]!,
      a.offsets[toA]!,
      b.offsets[fromB]!,
      b.offsets[toB]!,
    ]);
  };
  return before === after
    ? []
    : refined([0, before.length, 0, after.length], lines).flatMap((range) => refined(range, words));
}
