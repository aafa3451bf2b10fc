/**
 * Each parent numbers its sequential children with a 32-bit counter. At the maximum, members repeat the last number,
 * and assign negative numbers to concurrent creates, so the order is lost. Only a new parent starts at 0 again.
 */
export const sequenceMax = 2_147_483_647;

/** The warning threshold. It leaves two months at 100 creates per second, and six days at 1,000. */
export const sequenceNearEnd = 1_610_612_736;

/**
 * Returns the number of the next sequential child. The cversion that clients see counts creates and deletes, and wraps
 * at 32 bits. The sign of a negative counter is lost.
 */
export function nextSequence({
  cversion,
  numChildren,
}: {
  readonly cversion: number;
  readonly numChildren: number;
}): number {
  return (cversion + numChildren) >>> 1;
}
