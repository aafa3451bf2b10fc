import { Turn } from '@/lib/services/core/meter/turn';

/**
 * The order children are shown in: by the text before a number at the end, then by that number, then by the text. So
 * broker 2 stands before broker 10, and sequence suffixes stand in the order they were given, also past ten digits.
 */

interface Key {
  readonly name: string;
  readonly prefix: string;
  readonly number: number;
}

/** More digits than a double counts exactly are compared as text. */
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

/** Names sorted, or merged, before others have their turn: some milliseconds. */
const partNames = 5_000;

/** A million names take seconds: they are sorted in parts, which are merged two by two, and others are answered meanwhile. */
export async function sortChildren(names: readonly string[]): Promise<string[]> {
  const turn = new Turn();
  let parts: Key[][] = [];
  for (let at = 0; at < names.length; at += partNames) {
    await turn.giveWay();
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
      merged.push(await mergeParts(parts[at]!, parts[at + 1] ?? [], turn));
    parts = merged;
  }
  return (parts[0] ?? []).map((key) => key.name);
}

async function mergeParts(left: readonly Key[], right: readonly Key[], turn: Turn): Promise<Key[]> {
  const merged: Key[] = [];
  let [fromLeft, fromRight] = [0, 0];
  while (fromLeft < left.length || fromRight < right.length) {
    const [one, other] = [left[fromLeft], right[fromRight]];
    const isLeft = other === undefined || (one !== undefined && compareKeys(one, other) <= 0);
    merged.push((isLeft ? one : other)!);
    if (isLeft) fromLeft += 1;
    else fromRight += 1;
    if (merged.length % partNames === 0) await turn.giveWay();
  }
  return merged;
}
