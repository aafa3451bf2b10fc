import type { Entry } from './history';

/**
 * Checks linearizability: the operations on each register must have one order that explains every reply and preserves
 * the order of operations that did not overlap. Values are unique, so each read identifies the write it saw, and the
 * check is exact without a search (Gibbons and Korach, "Testing shared memories", 1997). A write and its reads form a
 * cluster. Between a cluster's first reply and its last call, the register must have held the cluster's value. These
 * zones must not overlap, and must not contain a whole cluster whose operations all overlap.
 */

interface Cluster {
  readonly value: string;
  readonly invokedMs: number;
  firstReplyMs: number;
  lastCallMs: number;
}

const writes = new Set<Entry['op']>(['write', 'fence']);

const initial = (value: string): Cluster => ({
  value,
  invokedMs: -Infinity,
  firstReplyMs: -Infinity,
  lastCallMs: -Infinity,
});

function clustersOf(entries: readonly Entry[], initialValue: string, faults: string[]): Cluster[] {
  const clusters = new Map([[initialValue, initial(initialValue)]]);
  for (const { op, outcome, value, invokedMs, repliedMs } of entries)
    if (writes.has(op) && outcome !== 'failed')
      clusters.set(value, { value, invokedMs, firstReplyMs: repliedMs, lastCallMs: invokedMs });
  for (const read of entries) {
    if (writes.has(read.op) || read.outcome !== 'ok') continue;
    const cluster = clusters.get(read.value);
    if (cluster === undefined) {
      faults.push(`${read.client} read "${read.value}" of ${read.path}, which nobody wrote`);
      continue;
    }
    if (read.repliedMs < cluster.invokedMs)
      faults.push(`${read.client} read "${read.value}" of ${read.path} before it was written`);
    cluster.firstReplyMs = Math.min(cluster.firstReplyMs, read.repliedMs);
    cluster.lastCallMs = Math.max(cluster.lastCallMs, read.invokedMs);
  }
  // A write that got no reply and was never read may not have happened.
  return [...clusters.values()].filter(({ firstReplyMs }) => firstReplyMs !== Infinity);
}

function checkOne(path: string, entries: readonly Entry[], initialValue: string): string[] {
  const faults: string[] = [];
  const clusters = clustersOf(entries, initialValue, faults);
  const held = clusters
    .filter(({ firstReplyMs, lastCallMs }) => firstReplyMs < lastCallMs)
    .sort((a, b) => a.firstReplyMs - b.firstReplyMs);
  for (const [index, later] of held.entries()) {
    const earlier = held[index - 1];
    if (earlier !== undefined && later.firstReplyMs < earlier.lastCallMs)
      faults.push(`${path} had to be "${earlier.value}" and "${later.value}" at one time`);
  }
  let at = 0;
  const brief = clusters
    .filter(({ firstReplyMs, lastCallMs }) => firstReplyMs >= lastCallMs)
    .sort((a, b) => a.lastCallMs - b.lastCallMs);
  for (const { value, firstReplyMs, lastCallMs } of brief) {
    while (at < held.length && held[at]!.lastCallMs <= lastCallMs) at += 1;
    const around = held[at];
    if (around !== undefined && around.firstReplyMs < lastCallMs && firstReplyMs < around.lastCallMs)
      faults.push(`${path} had to be "${around.value}" before and after the whole of "${value}"`);
  }
  return faults;
}

/**
 * Each register starts with `initialValue`. Plain reads are excluded because they may be stale. `isFresh` says whether
 * a read after a sync must be current: a deposed leader that has not noticed yet still answers syncs, also in Apache's
 * server.
 */
export function checkRegisters(
  entries: readonly Entry[],
  initialValue: string,
  isFresh: (read: Entry) => boolean,
): string[] {
  const byPath = new Map<string, Entry[]>();
  for (const entry of entries) {
    const counts =
      writes.has(entry.op) || entry.op === 'quorumRead' || (entry.op === 'syncRead' && isFresh(entry));
    if (!counts) continue;
    const known = byPath.get(entry.path);
    if (known === undefined) byPath.set(entry.path, [entry]);
    else known.push(entry);
  }
  return [...byPath].flatMap(([path, ofPath]) => checkOne(path, ofPath, initialValue));
}
