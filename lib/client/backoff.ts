/** The delay before reconnecting doubles after each failed round over all members, with jitter. */
export const backoffBaseMs = 250;
export const backoffMaxMs = 15_000;

/**
 * `round` counts failed rounds from 1. `random` is in [0, 1). Half of the delay is fixed and half is jitter, so that
 * clients that lost the same member do not reconnect together. The delay never exceeds `backoffMaxMs`.
 */
export function backoffMs(round: number, random: number): number {
  const ceiling = Math.min(backoffMaxMs, backoffBaseMs * 2 ** Math.min(round, 16));
  return Math.round(ceiling / 2 + (ceiling / 2) * random);
}

/** Returns the items in random order, so that many clients spread over an ensemble's members. */
export function shuffled<T>(items: readonly T[], random: () => number): T[] {
  const result = [...items];
  for (let index = result.length - 1; index > 0; index -= 1) {
    const other = Math.floor(random() * (index + 1));
    [result[index], result[other]] = [result[other]!, result[index]!];
  }
  return result;
}
