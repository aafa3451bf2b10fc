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

/** A UUID, or an MD5, SHA-1 or SHA-256 in hex. One in a hundred ends in ten digits by chance. */
const randomIdAtEnd =
  /(?<![\da-f])(?:[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{32}|[\da-f]{40}|[\da-f]{64})$/i;

/** Returns the number at the end of a sequential znode's name, or null. Its prefix may end in a digit too. */
export function sequenceNumberOf(path: string): number | null {
  const digits = /(?:(?<!\d)\d|0)\d{9}$/.exec(path.slice(-11))?.[0];
  if (digits === undefined || Number(digits) >= sequenceMax) return null;
  // A counter below a million is far likelier than an id with four zeros at that place.
  return !digits.startsWith('0000') && randomIdAtEnd.test(path.slice(-65)) ? null : Number(digits);
}
