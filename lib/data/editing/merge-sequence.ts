import { diff3Merge } from 'node-diff3';
import { groupBy } from '@/lib/base/group-by';
import { mapSides, type Choice, type Sides } from './edit';
import { hunksOf, type Hunk } from './hunks';

// node-diff3 merges any list, and has no dependencies.

/**
 * Merges lists with diff3. Pure.
 *
 * diff3 reports changes of adjacent items as a conflict. To avoid that, each item is expanded to four slots: one for
 * insertions before it, a fence, the item, and another fence. An unchanged fence keeps two changes apart. A change replaces
 * its fences too if an insertion beside it may depend on it, so that the two conflict.
 */

export interface SequenceRules<Item> {
  /** Equal for items with the same content. */
  readonly keyOf: (item: Item) => string;
  /** Whether `changed` is an edited version of `base`, and not another item in its place. */
  readonly isEditOf: (base: Item, changed: Item) => boolean;
  /**
   * Whether an item can belong to its neighbour, as an indented line does.
   * An insertion beside a deletion is then a conflict.
   */
  readonly isNested: boolean;
}

export type Region<Item> =
  | { readonly merged: readonly Item[] }
  /** `at` is the index in the base. */
  | { readonly overlap: Sides<readonly Item[]>; readonly at: number };

/** The number of a slot of the base, or the description of a change. */
type Slot = number | string;
const slotsPerItem = 4;
const itemSlot = 2;

export function mergeSequence<Item>(
  sides: Sides<readonly Item[]>,
  rules: SequenceRules<Item>,
): Region<Item>[] {
  const { base } = sides;
  const baseKeys = base.map(rules.keyOf);
  const baseSlots = Array.from({ length: base.length * slotsPerItem + 1 }, (_, slot): Slot => slot);
  const changes = new Map<string, readonly Item[]>();
  const slotsOf = (side: readonly Item[]): Slot[] => {
    const keys = side.map(rules.keyOf);
    const slots: (Slot | null)[] = [...baseSlots];
    const isEdit = (from: number, start: number): boolean => rules.isEditOf(base[from]!, side[start]!);
    for (const hunk of hunksOf(baseKeys, keys).flatMap((whole) => splitEdits(whole, isEdit))) {
      const [first, last] = slotRange(hunk, rules.isNested);
      const change = JSON.stringify([first, last, keys.slice(hunk.start, hunk.end)]);
      changes.set(change, side.slice(hunk.start, hunk.end));
      slots.fill(null, first, last + 1)[first] = change;
    }
    return slots.filter((slot) => slot !== null);
  };
  const itemsOf = (slots: readonly Slot[]): Item[] =>
    slots.flatMap((slot) => {
      if (typeof slot === 'string') return changes.get(slot)!;
      return slot % slotsPerItem === itemSlot ? [base[Math.floor(slot / slotsPerItem)]!] : [];
    });
  const regions = diff3Merge(slotsOf(sides.mine), baseSlots, slotsOf(sides.theirs)).map(
    ({ ok, conflict }): Region<Item> => {
      if (conflict === undefined) return { merged: itemsOf(ok) };
      const overlap = { base: itemsOf(conflict.o), mine: itemsOf(conflict.a), theirs: itemsOf(conflict.b) };
      return { overlap, at: Math.floor(conflict.oIndex / slotsPerItem) };
    },
  );
  return withMoveOverlaps(regions, sides, rules.keyOf);
}

/** diff3 sees a move as a deletion and an insertion. That would silently restore an item that the other side has removed or changed. */
function withMoveOverlaps<Item>(
  regions: readonly Region<Item>[],
  sides: Sides<readonly Item[]>,
  keyOf: (item: Item) => string,
): Region<Item>[] {
  const indexes = mapSides(sides, (side) => groupBy([...side.keys()], (index) => keyOf(side[index]!)));
  const regionOf = (item: Item): Region<Item> => {
    const key = keyOf(item);
    const found = mapSides(indexes, (side) => side.get(key) ?? []);
    if (found.base.length !== 1 || found.mine.length + found.theirs.length !== 1) return { merged: [item] };
    return { overlap: mapSides(found, (side) => side.map(() => item)), at: found.base[0]! };
  };
  return regions.flatMap((region) => ('merged' in region ? region.merged.map(regionOf) : [region]));
}

function slotRange({ from, to, start, end }: Hunk, isNested: boolean): [first: number, last: number] {
  if (from === to) return [from * slotsPerItem, from * slotsPerItem];
  const fence = (start === end ? isNested : to - from !== end - start) ? 1 : 0;
  return [from * slotsPerItem + itemSlot - fence, (to - 1) * slotsPerItem + itemSlot + fence];
}

/** Makes each edited item at the ends of a hunk a change of its own, so that a conflict includes no more than it must. */
function splitEdits(hunk: Hunk, isEdit: (from: number, start: number) => boolean): Hunk[] {
  let { from, to, start, end } = hunk;
  const hunks: Hunk[] = [];
  for (; from < to && start < end && isEdit(from, start); from += 1, start += 1)
    hunks.push({ from, to: from + 1, start, end: start + 1 });
  for (; from < to && start < end && isEdit(to - 1, end - 1); to -= 1, end -= 1)
    hunks.push({ from: to - 1, to, start: end - 1, end });
  if (from < to || start < end) hunks.push({ from, to, start, end });
  return hunks;
}

export const chosenItems = <Item>(overlap: Sides<readonly Item[]>, choice: Choice): readonly Item[] =>
  choice === 'both' ? [...overlap.theirs, ...overlap.mine] : overlap[choice];
