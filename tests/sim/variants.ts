import { ops } from '@/lib/protocol/ops';
import { zxidCounter } from '@/lib/protocol/zxid';
import { PrepProcessor } from '@/server/processors/prep';
import { TreeWalk } from '@/server/tree/tree-snapshot';
import { Leader } from '@/server/zab/leader';
import type { Random } from './random';
import { replace } from './replace';

/**
 * Behavioural variants of some ensembles, under which all guarantees must still hold. Each returns a function that
 * undoes it.
 */

/** Snapshots as Apache's members write them: with znodes that are newer than the ACL table. */
const youngZnodes = (): (() => void) =>
  replace(
    TreeWalk.prototype,
    'write',
    (original) =>
      function (...args) {
        (this as unknown as { zxidHigh: number }).zxidHigh = 2 ** 31 - 1;
        return original.apply(this, args);
      },
  );

interface Counters {
  zxid: bigint;
  zxidLow: number;
}

function skip(counters: Counters, count: number): void {
  counters.zxid += BigInt(count);
  counters.zxidLow += count;
}

/** Leaders skip zxids, as Apache's do after a request that produces no transaction. */
const skippedZxids = (random: Random): (() => void) =>
  replace(
    PrepProcessor.prototype,
    'prepare',
    (original) =>
      function (...args) {
        // Recovery needs a digest to distinguish several skipped zxids from a gap, and a failed request has none.
        const most = args[0].type === ops.createSession.code ? 3 : 1;
        if (random.chance(most > 1 ? 0.2 : 0.02)) skip(this as unknown as Counters, random.int(1, most));
        return original.apply(this, args);
      },
  );

/** Epochs have a few transactions instead of four billion, so that leaders run out of zxids. */
function shortEpochs(random: Random): () => void {
  const length = BigInt(random.int(10, 80));
  return replace(
    Leader.prototype,
    'isEpochSpent',
    () =>
      function () {
        return zxidCounter(this.lastProposed) >= length;
      },
  );
}

const variants: readonly (readonly [chance: number, begin: (random: Random) => () => void])[] = [
  [0.3, youngZnodes],
  [0.2, skippedZxids],
  [0.1, shortEpochs],
];

export async function withVariants(random: Random, run: () => Promise<void>): Promise<void> {
  const ends = variants.flatMap(([chance, begin]) => (random.chance(chance) ? [begin(random)] : []));
  try {
    await run();
  } finally {
    for (const end of ends.reverse()) end();
  }
}
