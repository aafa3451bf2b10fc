import { TimeSlice } from '@/lib/data/subtree/time-slice';

/**
 * Sorts children by the text before a trailing number, then by that number, then by the whole name. So broker 2 comes
 * before broker 10, and sequential znodes with the same prefix stay in creation order, even beyond ten digits.
 */

/** A double cannot hold more digits exactly, so further ones are compared as text. */
const digitsMax = 15;

/** Returns where the trailing number begins, or the name's length if it has none. */
function numberStart(name: string): number {
  let start = name.length;
  while (start > 0 && name.length - start < digitsMax) {
    const code = name.charCodeAt(start - 1);
    if (code < 48 || code > 57) break;
    start -= 1;
  }
  return start;
}

function compareText(left: string, right: string): number {
  return left < right ? -1 : left > right ? 1 : 0;
}

/** The number of names sorted or merged before yielding to the event loop. It takes a few milliseconds. */
const partNames = 5_000;

/**
 * Sorting a million names takes seconds, so this merge sort yields to the event loop between parts. It sorts indexes,
 * because an object for each name would need several times the memory of the names.
 */
export async function sortChildren(names: readonly string[]): Promise<string[]> {
  const slice = new TimeSlice();
  const { length } = names;
  const prefixes: string[] = [];
  const numbers = new Float64Array(length);
  const compare = (left: number, right: number): number =>
    compareText(prefixes[left]!, prefixes[right]!) ||
    numbers[left]! - numbers[right]! ||
    compareText(names[left]!, names[right]!);
  let order = new Uint32Array(length);
  for (let from = 0; from < length; from += partNames) {
    await slice.yieldIfDue();
    const part: number[] = [];
    for (let at = from; at < Math.min(length, from + partNames); at += 1) {
      const name = names[at]!;
      const start = numberStart(name);
      const prefix = name.slice(0, start);
      const last = prefixes.at(-1);
      prefixes.push(prefix === last ? last : prefix);
      numbers[at] = start === name.length ? -1 : Number(name.slice(start));
      part.push(at);
    }
    order.set(part.sort(compare), from);
  }
  let merged = new Uint32Array(length);
  for (let width = partNames; width < length; width *= 2) {
    for (let from = 0; from < length; from += 2 * width) {
      const middle = Math.min(length, from + width);
      const end = Math.min(length, from + 2 * width);
      for (let at = from, left = from, right = middle; at < end; at += 1) {
        const isLeft = right === end || (left < middle && compare(order[left]!, order[right]!) <= 0);
        merged[at] = order[isLeft ? left++ : right++]!;
        if (at % partNames === 0) await slice.yieldIfDue();
      }
    }
    [order, merged] = [merged, order];
  }
  const sorted: string[] = [];
  for (const at of order) if (sorted.push(names[at]!) % partNames === 0) await slice.yieldIfDue();
  return sorted;
}
