/** Divides the disk budget. Pure. */

export interface Consumer {
  readonly used: number;
  /** Its own limit, which the budget never raises. */
  readonly limit: number;
  /** What it cannot give up. */
  readonly floor: number;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Left for logs, uploads and growth between two rounds. It is more than the free space that raises a warning. */
const headroomShare = 0.3;
const headroomBytesMax = 8 * 2 ** 30;
const leastShare = 0.25;

/**
 * The default follows the volume's size and not its free space, so the files of other programs delete no history.
 * `keptBytes` is the console's own data that the budget must not remove.
 */
export function budgetOf(volumeBytes: number, keptBytes: number, configured: number | null): number {
  if (configured !== null) return Math.min(configured, volumeBytes);
  if (volumeBytes === Infinity) return Infinity;
  const usable = volumeBytes - Math.min(headroomShare * volumeBytes, headroomBytesMax);
  return Math.floor(Math.max(usable - keptBytes, leastShare * volumeBytes));
}

/** Half of the free space that raises a warning, so that the warning comes before any deletion. */
const shortShare = 0.1;
const shortBytesMax = 2 ** 29;

/**
 * Nobody has chosen the default budget, so the stores may exceed it until the disk is short. `roomBytes` is what they
 * hold, plus what they could still take.
 */
export const toleratedBytes = (budget: number, volumeBytes: number, roomBytes: number): number =>
  Math.max(budget, Math.floor(roomBytes - Math.min(shortShare * volumeBytes, shortBytesMax)));

/** Returns the highest level at which the demands fit if each is cut to it, but not below its floor. */
function levelOf(
  budget: number,
  demands: readonly { readonly bytes: number; readonly floor: number }[],
): number {
  const total = (level: number): number =>
    sum(demands.map(({ bytes, floor }) => Math.min(bytes, Math.max(level, floor))));
  if (total(Infinity) <= budget) return Infinity;
  let fits = 0;
  let exceeds = budget + 1;
  while (exceeds - fits > 1) {
    const middle = Math.floor((fits + exceeds) / 2);
    if (total(middle) <= budget) fits = middle;
    else exceeds = middle;
  }
  return fits;
}

/**
 * Returns how much each consumer may hold. Nobody loses anything while the total fits, and beyond that the largest
 * lose first. Each may always grow to an equal share. Unused room is offered to all, so call it again as they grow.
 */
export function shareOut(budget: number, consumers: readonly Consumer[]): number[] {
  const held = consumers.map(({ used, limit, floor }) => ({
    bytes: Math.min(used, Math.max(limit, floor)),
    floor,
  }));
  const spare = budget - sum(held.map(({ bytes }) => bytes));
  const equal = levelOf(
    budget,
    consumers.map(({ limit, floor }) => ({ bytes: Math.max(limit, floor), floor })),
  );
  const level = levelOf(budget, held);
  return consumers.map(({ limit, floor }, index) =>
    Math.min(limit, Math.max(floor, equal, Math.min(level, held[index]!.bytes + Math.max(spare, 0)))),
  );
}

export interface Consumers {
  readonly metrics: Consumer;
  readonly history: Consumer;
  readonly recorders: readonly Consumer[];
}

/** The three kinds come first, so that many recorders do not crowd out the metrics. */
export function allocate(
  budget: number,
  { metrics, history, recorders }: Consumers,
): { readonly metrics: number; readonly history: number; readonly recorders: readonly number[] } {
  const all: Consumer = {
    used: sum(recorders.map(({ used, limit, floor }) => Math.min(used, Math.max(limit, floor)))),
    limit: sum(recorders.map(({ limit, floor }) => Math.max(limit, floor))),
    floor: sum(recorders.map(({ floor }) => floor)),
  };
  const [forMetrics, forHistory, forRecorders] = shareOut(budget, [metrics, history, all]);
  return { metrics: forMetrics!, history: forHistory!, recorders: shareOut(forRecorders!, recorders) };
}
