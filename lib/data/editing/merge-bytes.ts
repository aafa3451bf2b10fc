import { hexText, sameBytes } from '@/lib/data/values/bytes';
import { changedSide, chooseSide, mapSides, type Resolve, type Sides } from './edit';

/**
 * Merges binary values by offset. Neighbouring bytes overlap, because they may be one number. Returns null if the lengths differ: a length
 * inside the value would then be wrong. Pure.
 */
export function mergeBytes(sides: Sides<Uint8Array>, resolve: Resolve): Uint8Array | null {
  const { base, mine, theirs } = sides;
  if (mine.length !== base.length || theirs.length !== base.length) return null;
  const merged = Uint8Array.from(base);
  for (let to = 0; to < base.length; to += 1) {
    const from = to;
    while (mine[to] !== base[to] || theirs[to] !== base[to]) to += 1;
    if (to === from) continue;
    const runs = mapSides(sides, (bytes) => bytes.subarray(from, to));
    const side =
      changedSide(runs, sameBytes) ??
      chooseSide(resolve, { kind: 'byte', place: String(from), ...mapSides(runs, hexText) });
    merged.set(runs[side], from);
  }
  return merged;
}
