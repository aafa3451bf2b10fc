/** Java's longs as two 32-bit halves, so that hot paths need no bigint. */

/** Two views of the same long. Bigint arithmetic would allocate at every step. */
const whole = BigInt64Array.of(1n);
const halves = new Int32Array(whole.buffer);
const lowAt = halves.indexOf(1);
const highAt = 1 - lowAt;

/** High half of a non-negative count of at most 53 bits (times in ms). */
export function highInt(value: number): number {
  return Math.floor(value / 0x1_0000_0000) | 0;
}

export function highHalf(value: bigint): number {
  whole[0] = value;
  return halves[highAt]!;
}

export function lowHalf(value: bigint): number {
  whole[0] = value;
  return halves[lowAt]!;
}

export function joinHalves(high: number, low: number): bigint {
  halves[highAt] = high;
  halves[lowAt] = low;
  return whole[0]!;
}

/** A long as a number: exact up to 2^53, which times in ms stay below. */
export function longNumber(high: number, low: number): number {
  return high * 0x1_0000_0000 + (low >>> 0);
}

/** Signed 64-bit comparison of two values given as halves: negative, zero or positive. */
export function compareHalves(aHigh: number, aLow: number, bHigh: number, bLow: number): number {
  return aHigh !== bHigh ? aHigh - bHigh : (aLow >>> 0) - (bLow >>> 0);
}

/** The big-endian int at `at`. The caller has checked that its four bytes are there. */
export function getInt(source: Uint8Array, at: number): number {
  return (source[at]! << 24) | (source[at + 1]! << 16) | (source[at + 2]! << 8) | source[at + 3]!;
}

/** Like `getInt`, for a long. */
export function getLong(source: Uint8Array, at: number): bigint {
  return joinHalves(getInt(source, at), getInt(source, at + 4));
}

export function putLong(target: Uint8Array, at: number, value: bigint): void {
  whole[0] = value;
  putInt(target, at, halves[highAt]!);
  putInt(target, at + 4, halves[lowAt]!);
}

/** Stores `value` big-endian. */
export function putInt(target: Uint8Array, at: number, value: number): void {
  target[at] = value >>> 24;
  target[at + 1] = value >>> 16;
  target[at + 2] = value >>> 8;
  target[at + 3] = value;
}
