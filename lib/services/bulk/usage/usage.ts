import 'server-only';
import type { UsageQuery, UsageView } from '@/lib/api/usage';
import { jutemaxbufferDefault } from '@/lib/client/session-client';
import { clock } from '@/lib/config/clock';
import { hasEnded } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { subtreeAt } from '@/lib/data/subtree/usage/subtree';
import { isWithin } from '@/lib/protocol/path';
import { requireVisible } from '@/lib/services/core/access/visibility';
import { knownRequestLimit } from '@/lib/services/core/clusters/request-limit';
import { requirePath } from '@/lib/services/core/clusters/views';
import { hasTreeCopy } from '@/lib/services/core/trees/source';
import { measurements, reportedZnodes, type Measurement } from './measurements';
import { usageResult, type Measured, type ResultContext } from './result';
import { listSummaries, readSummary } from './summaries';

/**
 * Finds the newest figures of a subtree. The caller gets them only from measurements that saw nothing hidden from the
 * caller, because the choice of the largest subtrees depends on all others.
 */

/** Up to this many znodes are read from the members without asking the user. */
const automaticZnodesMax = 20_000;
/** A result is stale once it is this many times as old as its measurement took. This limits the load of page visits. */
const staleFactor = 10;

const triedSummaries = 4;

function measuredBy(one: Measurement): Omit<Measured, 'subtree'> {
  const { usage, startedAt: at, origin, tookMs } = one;
  const isStale = !isFrozen(one.cluster) && Math.abs(clock.now() - at) > staleFactor * tookMs;
  return { usage, at, origin, isComplete: one.state === 'done', isStored: false, isStale };
}

/** Returns the newest complete figures. `runs` are newest first. */
function newestComplete(
  { cluster, path, visibility, summaries }: ResultContext,
  runs: readonly Measurement[],
): Measured | null {
  const stored = summaries
    .filter(
      (head, index) =>
        visibility.seesBelow(head.path) && summaries.findIndex((one) => one.path === head.path) === index,
    )
    .slice(0, triedSummaries)
    .map((head) => ({
      at: head.at,
      read: (): Omit<Measured, 'subtree'> => ({
        usage: readSummary(cluster, head),
        at: head.at,
        origin: { source: head.source, zxid: head.zxid },
        isComplete: true,
        isStored: true,
        isStale: true,
      }),
    }));
  const done = runs.flatMap((one) =>
    one.state === 'done' ? { at: one.startedAt, read: () => measuredBy(one) } : [],
  );
  // The sort is stable, so a measurement comes before its own summary.
  for (const { read } of [...done, ...stored].sort((left, right) => right.at - left.at)) {
    const measured = read();
    const subtree = subtreeAt(measured.usage, path);
    if (subtree !== 'unknown') return subtree === 'absent' ? null : { ...measured, subtree };
  }
  return null;
}

function partial(run: Measurement | undefined, path: string): Measured | null {
  if (run === undefined || run.fold.znodes === 0) return null;
  const measured = measuredBy(run);
  const subtree = subtreeAt(measured.usage, path);
  return typeof subtree === 'string' ? null : { ...measured, subtree };
}

function costOf(
  { cluster, path, visibility }: ResultContext,
  measured: Measured | null,
  run?: Measurement,
): UsageView['cost'] {
  const source = hasTreeCopy(cluster) ? 'recorder' : 'members';
  const own = run?.path === path ? run : undefined;
  const reported =
    path === '/' && cluster.chroot === '' && visibility.isWhole ? reportedZnodes(cluster) : null;
  const znodes =
    reported ?? own?.expected ?? (measured?.isComplete === true ? measured.subtree.znodes : null);
  const isLarge = (znodes ?? measured?.subtree.znodes ?? 0) > automaticZnodesMax;
  const isCostly = source === 'members' && !isFrozen(cluster) && (isLarge || own?.isOverLimit === true);
  return { source, znodes, limit: isCostly ? null : automaticZnodesMax };
}

function runView(run: Measurement | undefined): UsageView['run'] {
  if (run === undefined || run.state === 'done') return null;
  // Nobody asked for a measurement that ended at its limit. The cost offers a complete one.
  if (run.isOverLimit && !run.isRunning) return null;
  const { id, path, state, expected, error, fold } = run;
  run.share();
  return {
    id,
    path,
    state,
    expected,
    error,
    read: fold.znodes,
    speed: run.speedAt(fold.znodes, expected, run.origin),
  };
}

export function readUsage(cluster: ClusterSettings, query: UsageQuery): UsageView {
  const { path } = query;
  requirePath(path);
  const visibility = requireVisible(cluster, path);
  const summaries = listSummaries(cluster).filter((head) => isWithin(path, head.path));
  const snapshotAt = isFrozen(cluster) ? (cluster.snapshot?.at ?? 0) : null;
  const context = { ...query, cluster, visibility, summaries, snapshotAt };
  const runs = measurements
    .retained()
    .filter((one) => one.cluster.id === cluster.id && !hasEnded(one.cluster) && isWithin(path, one.path))
    .filter((one) => one.isVisibleToCaller || (one.isWhole && visibility.seesBelow(one.path)))
    .reverse();
  const complete = newestComplete(context, runs);
  const isNewer = (one: Measurement): boolean => one.state !== 'done' && one.startedAt >= (complete?.at ?? 0);
  const run = runs.find(({ isRunning }) => isRunning) ?? runs.slice(0, 1).find(isNewer);
  const measured = complete ?? partial(run, path);
  // A snapshot without a time is at least as new as its last write.
  if (snapshotAt === 0) context.snapshotAt = measured?.usage.root.modifiedAt ?? 0;
  return {
    path,
    result: measured && usageResult(context, measured),
    run: runView(run),
    cost: costOf(context, measured, run),
    // A snapshot's server has no practical limit, unlike the clients of its data.
    listBytesMax:
      cluster.snapshot === undefined
        ? (cluster.juteMaxBuffer ?? knownRequestLimit(cluster.id))
        : jutemaxbufferDefault,
    snapshotAt: context.snapshotAt,
  };
}
