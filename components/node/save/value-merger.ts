import {
  changedSide,
  chooseSide,
  mapSides,
  type Merger,
  type Resolve,
  type Sides,
} from '@/lib/data/editing/edit';
import { mergeBytes } from '@/lib/data/editing/merge-bytes';
import { mergeText } from '@/lib/data/editing/merge-text';
import { hexText, noBytes, sameBytes } from '@/lib/data/values/bytes';
import { openValue, type OpenValue, type OpenValueOptions } from '../value/open-value';

/** Null is ZooKeeper's null. */
export type Value = Uint8Array | null;

/** Returns the merger for these three values. It merges their decoded content, and encodes and packs the result again. */
export async function valueMerger(values: Sides<Value>, how: OpenValueOptions): Promise<Merger<Value>> {
  const open = (value: Value): Promise<OpenValue> => openValue(value ?? noBytes, how);
  const opened = {
    base: await open(values.base),
    mine: await open(values.mine),
    theirs: await open(values.theirs),
  };
  const merge = (sides: Sides<Value>, resolve: Resolve): Value => {
    const inner = sides.mine === null || sides.theirs === null ? null : mergeContent(opened, resolve);
    const packing = changedSide(mapSides(opened, ({ layers }) => layers.join())) ?? 'theirs';
    const { pack, inner: unpacked } = opened[packing];
    if (sameBytes(inner, unpacked)) return sides[packing];
    if (inner !== null && pack !== null) return pack(inner);
    const texts = mapSides({ base: 'base', mine: 'mine', theirs: 'theirs' } as const, (side) =>
      sides[side] === null ? null : (opened[side].text ?? hexText(opened[side].inner)),
    );
    return sides[chooseSide(resolve, { kind: 'whole', place: '', ...texts })];
  };
  return { same: sameBytes, merge };
}

/** Returns null if the content cannot be merged in parts. */
function mergeContent(opened: Sides<OpenValue>, resolve: Resolve): Uint8Array | null {
  const all = [opened.base, opened.mine, opened.theirs];
  // Archives and values that could not be unpacked are not merged, because combining their compressed bytes corrupts them.
  if (all.some(({ stuck, form }) => stuck !== null || form === 'archive')) return null;
  const { form, encode } = opened.theirs;
  if (encode !== null && all.every((side) => side.form === form && side.encode !== null))
    return encode(
      mergeText(
        mapSides(opened, ({ text }) => text ?? ''),
        resolve,
      ),
    );
  return mergeBytes(
    mapSides(opened, ({ inner }) => inner),
    resolve,
  );
}
