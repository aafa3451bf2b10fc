/**
 * Change ids form one sequence in time order, although two processes assign them. An id is the time in ms plus a
 * counter within that ms. The console's ids are odd and the recorder's are even. Changes from console versions without
 * a recorder have small sequential ids.
 */

const perMs = 2_048;

export type IdMaker = 'console' | 'recorder';

/** Returns the next id after `last`, or the first id at `atMs` if that is higher. */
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

/** The earliest time at which a change with this id can have been recorded. */
export const timeOfId = (id: number): number => Math.floor(id / perMs);

/** Far above every sequential id, and far below every time-based id. */
const sequentialMax = 2 ** 48;

export function makerOf(id: number): IdMaker {
  return id % 2 === 1 || id < sequentialMax ? 'console' : 'recorder';
}
