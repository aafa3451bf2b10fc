/**
 * Change ids form one sequence in time order, although several writers assign them. An id is the time in ms plus a
 * counter within that ms. The console's ids are odd and recorded ones are even. Changes from console versions without
 * a recorder have small sequential ids.
 */

const perMs = 2_048;

export const idStep = 4;
/** Each maker's ids leave this remainder when they are divided by this step. */
const series = { console: [1, 2], recorder: [0, idStep], watches: [2, idStep] } as const;

export type IdMaker = keyof typeof series;

export const isIdOf = (id: number, maker: IdMaker): boolean => id % series[maker][1] === series[maker][0];

/** Returns the next id after `last`, or the first id at `atMs` if that is higher. */
export function nextChangeId(last: number, atMs: number, maker: IdMaker): number {
  const [rest, step] = series[maker];
  const first = Math.floor(atMs) * perMs + rest;
  return first > last ? first : last + step - ((last - rest) % step);
}

/** The lowest id that a change at `atMs` can have. */
export function firstIdAt(atMs: number): number {
  return Math.floor(atMs) * perMs;
}

/** The earliest time at which a change with this id can have been recorded. */
export const timeOfId = (id: number): number => Math.floor(id / perMs);

/** Far above every sequential id, and far below every time-based id. */
const sequentialMax = 2 ** 48;

/** Users' watches count as a recorder. */
export function makerOf(id: number): Exclude<IdMaker, 'watches'> {
  return id % 2 === 1 || id < sequentialMax ? 'console' : 'recorder';
}
