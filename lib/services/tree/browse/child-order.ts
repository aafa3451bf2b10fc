import { TimeSlice } from '@/lib/data/subtree/time-slice';

/**
 * Sorts children by the text before a trailing number, then by that number, then by the whole name. So broker 2 comes
 * before broker 10, and sequence suffixes stay in creation order, even beyond ten digits.
 */

interface Key {
  readonly name: string;
  readonly prefix: string;
  readonly number: number;
}

/** A double cannot hold more digits exactly, so further ones are compared as text. */
const digitsMax = 15;

function keyOf(name: string): Key {
  let start = name.length;
  while (start > 0 && name.length - start < digitsMax) {
    const code = name.charCodeAt(start - 1);
    if (code < 48 || code > 57) break;
    start -= 1;
  }
  return start === name.length
    ? { name, prefix: name, number: -1 }
    : { name, prefix: name.slice(0, start), number: Number(name.slice(start)) };
}

function compareText(left: string, right: string): number {
  return left < right ? -1 : left > right ? 1 : 0;
}

function compareKeys(left: Key, right: Key): number {
  return (
    compareText(left.prefix, right.prefix) || left.number - right.number || compareText(left.name, right.name)
  );
}

/** The number of names sorted or merged before yielding to the event loop. It takes a few milliseconds. */
const partNames = 5_000;

/** Sorting a million names takes seconds, so this merge sort yields to the event loop between parts. */
export async function sortChildren(names: readonly string[]): Promise<string[]> {
  const slice = new TimeSlice();
  let parts: Key[][] = [];
  for (let at = 0; at < names.length; at += partNames) {
    await slice.yieldIfDue();
    parts.push(
      names
        .slice(at, at + partNames)
        .map(keyOf)
        .sort(compareKeys),
    );
  }
  while (parts.length > 1) {
    const merged: Key[][] = [];
    for (let at = 0; at < parts.length; at += 2)
      merged.push(await mergeParts(parts[at]!, parts[at + 1] ?? [], slice));
    parts = merged;
  }
  return (parts[0] ?? []).map((key) => key.name);
}

async function mergeParts(left: readonly Key[], right: readonly Key[], slice: TimeSlice): Promise<Key[]> {
  const merged: Key[] = [];
  let [fromLeft, fromRight] = [0, 0];
  while (fromLeft < left.length || fromRight < right.length) {
    const [one, other] = [left[fromLeft], right[fromRight]];
    const isLeft = other === undefined || (one !== undefined && compareKeys(one, other) <= 0);
    merged.push((isLeft ? one : other)!);
    if (isLeft) fromLeft += 1;
    else fromRight += 1;
    if (merged.length % partNames === 0) await slice.yieldIfDue();
  }
  return merged;
}
