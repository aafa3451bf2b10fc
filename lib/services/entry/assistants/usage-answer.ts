import 'server-only';
import type { UsageSubtree } from '@/lib/api/usage';
import type { ClusterSettings } from '@/lib/config/settings';
import { startMeasurement } from '@/lib/services/bulk/usage/measurements';
import { readUsage } from '@/lib/services/bulk/usage/usage';
import type { ToolAnswer } from './answer';
import { awaitToolWork, type Call } from './tool';

/** An assistant may have this many znodes read from the members. A person can measure more on the Usage page. */
const znodesMax = 200_000;
const listedMax = 5;

/** Answers what fills a subtree. It measures first, unless the latest figures are recent. */
export async function usageAnswer(
  cluster: ClusterSettings,
  path: string,
  limit: number,
  call: Call,
): Promise<ToolAnswer> {
  const read = () => readUsage(cluster, { path, idleDays: 90 }).result;
  const known = read();
  if (known === null || known.isStale || !known.isDetailed) {
    const run = await startMeasurement(cluster, { path, limit: znodesMax });
    // It is not stopped at the timeout, because others may share it and the next call can use its result.
    const view = () => ({ state: run.state, error: run.state === 'failed' ? run.error : null });
    await awaitToolWork(call, view, () => undefined);
  }
  const result = read();
  const next = 'The measurement is not complete. Call again, or ask the person to open the Usage page.';
  if (result === null) return { data: { path }, next };
  const { at, source, isComplete, total, growthSince } = result;
  const rowOf = ({ name, znodes, bytes, ephemerals, unreadable, growth }: UsageSubtree) => ({
    name,
    znodes,
    bytes,
    ephemerals,
    ...(unreadable > 0 && { unreadable }),
    ...((growth.day ?? growth.week) !== null && { growth }),
  });
  return {
    data: {
      path,
      at,
      source,
      isComplete,
      growthSince,
      total: { ...rowOf(total), children: total.children },
      childrenWithMostZnodes: result.children.slice(0, limit).map(rowOf),
      largestValues: result.values.items.slice(0, listedMax),
      widestParents: result.parents.items.slice(0, listedMax),
      unchangedFor90Days: result.idle.slice(0, listedMax),
    },
    next: isComplete ? undefined : next,
  };
}
