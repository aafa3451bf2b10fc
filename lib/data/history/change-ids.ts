/**
 * Ids of changes: one sequence in order of time, though two programs give them out. An id is the time in ms and a number within that ms.
 * The console's own changes are odd, those of the recorder are even. Older changes of the console have small ids, from before there was a
 * recorder.
 */

const perMs = 2_048;

export type IdMaker = 'console' | 'recorder';

/** The next id after `last`, at `atMs` where that is later. */
export function nextChangeId(last: number, atMs: number, maker: IdMaker): number {
  const odd = maker === 'console' ? 1 : 0;
  const first = Math.floor(atMs) * perMs + odd;
  if (first > last) return first;
  return last + (last % 2 === odd ? 2 : 1);
}

/** The lowest id that a change at `atMs` can have. */
export function firstIdAt(atMs: number): number {
  return Math.floor(atMs) * perMs;
}

/** Far below the id of any time at which there was a recorder, and far above what was ever counted. */
const countedMax = 2 ** 48;

/** Whose change it is. */
export function makerOf(id: number): IdMaker {
  return id % 2 === 1 || id < countedMax ? 'console' : 'recorder';
}
