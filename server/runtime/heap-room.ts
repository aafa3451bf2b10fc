import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';

/**
 * V8 lets a heap grow by a share of its size between two full collections, and counts the buffers of requests as growth. A server's
 * heap is small, because its tree is in typed arrays: every 8 MB of writes would cause a full collection. V8 has no setting in
 * bytes, so the share follows the size of the heap.
 */

const roomBytes = 48 << 20;
const checkEveryMs = 2_000;

/** In steps of 100, so that it rarely changes. 0 leaves a large heap to V8. */
function growthPercent(heapBytes: number): number {
  return Math.round(roomBytes / heapBytes) * 100;
}

/** For a process that is one server. A flag of the operator's wins. */
export function keepHeapRoom(): void {
  if (process.execArgv.some((flag) => /^--heap.growing.percent/.test(flag))) return;
  let present = 0;
  const adjust = (): void => {
    const old = getHeapSpaceStatistics().filter(({ space_name: name }) => !name.startsWith('new_'));
    const percent = growthPercent(old.reduce((sum, space) => sum + space.space_used_size, 0));
    if (percent !== present) setFlagsFromString(`--heap-growing-percent=${percent}`);
    present = percent;
  };
  setInterval(adjust, checkEveryMs).unref();
}
