import { changedSide, chooseSide, mapSides, type Resolve, type Sides } from './edit';

/** Merges named entries, such as the fields of a form. Two entries are equal if `show` returns the same text. Pure. */
export function mergeEntries<Key extends string, Entry>(
  sides: Sides<ReadonlyMap<Key, Entry>>,
  show: (entry: Entry) => string,
  resolve: Resolve,
  nameOf: (key: Key) => string = (key) => key,
): Map<Key, Entry> {
  const merged = new Map<Key, Entry>();
  for (const key of new Set([...sides.theirs.keys(), ...sides.mine.keys()])) {
    const entries = mapSides(sides, (side) => side.get(key));
    const texts = mapSides(entries, (entry) => (entry === undefined ? null : show(entry)));
    const entry =
      entries[changedSide(texts) ?? chooseSide(resolve, { kind: 'field', place: nameOf(key), ...texts })];
    if (entry !== undefined) merged.set(key, entry);
  }
  return merged;
}
