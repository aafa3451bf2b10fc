import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { SizesRequest } from '@/lib/api/sizes';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import type { TreeOrigin, TreeSource } from '@/lib/data/subtree/source';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { UsageFold } from '@/lib/data/subtree/usage/fold';
import type { TreeUsage } from '@/lib/data/subtree/usage/subtree';
import { visibleSubtrees, type VisibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { Run } from '@/lib/services/core/running/run';
import { Runner } from '@/lib/services/core/running/runner';
import { openTree } from '@/lib/services/core/trees/source';
import { countZnodes } from '@/lib/services/tree/edit/count';
import { storeSummary } from './summaries';

/** Measures a subtree, for the sizes of its children and for the Usage page. */

const runningPerClusterMax = 3;
/** To count a subtree, a member scans its whole tree while other requests wait. Larger trees are spared that. */
const countedTreeMax = 500_000;
/** The children that all finished measurements together keep in memory. */
const keptChildrenMax = 250_000;
/** A result is not dropped for its size before its caller had time to read it. */
const readWithinMs = 5_000;

/** Returns the number of znodes that the members last reported, including those outside a chroot. */
export function reportedZnodes(cluster: ClusterSettings): number | null {
  const counts = clusterProber(cluster)
    .list()
    .flatMap(({ reading }) => reading?.znodes ?? []);
  return counts.length === 0 ? null : Math.max(...counts);
}

/** Returns the size of a subtree for a progress bar, or null if counting it would cost too much. */
export async function expectedZnodes(
  cluster: ClusterSettings,
  path: string,
  tree: TreeSource,
): Promise<number | null> {
  if (tree.count !== undefined) return tree.count(path);
  const isAll = path === '/' && cluster.chroot === '';
  return isAll || (reportedZnodes(cluster) ?? 0) <= countedTreeMax ? countZnodes(cluster, [path]) : null;
}

export class Measurement extends Run {
  protected readonly failed = { event: 'measureFailed', message: 'sizes failed' };
  readonly fold = new UsageFold(this.path, this.cluster.snapshot?.at ?? this.startedAt);
  private result: TreeUsage | null = null;
  expected: number | null = null;
  /** Whether it stopped itself at its limit. */
  isOverLimit = false;
  tookMs = 0;

  constructor(
    cluster: ClusterSettings,
    path: string,
    private readonly seen: VisibleSubtrees,
    readonly origin: TreeOrigin,
    /** It stops after about this many znodes. */
    public limit: number,
  ) {
    super(cluster, path);
  }

  /** Whether it counts all znodes, not only those that one user may see. */
  get isWhole(): boolean {
    return this.seen.visibility.seesBelow(this.path);
  }

  /** The totals so far. */
  get usage(): TreeUsage {
    return this.result ?? this.fold.snapshot();
  }

  private stopAbove(znodes: number): boolean {
    if (znodes <= this.limit) return false;
    this.isOverLimit = true;
    this.stop();
    return true;
  }

  async measure(tree: TreeSource): Promise<void> {
    const { roots, visibility } = this.seen;
    const slice = new TimeSlice();
    const expect = (path: string, children: number): void => {
      if (this.stopAbove(children))
        throw new ApiError('TOO_MANY', `${path} has more children than the limit of ${this.limit} znodes.`);
    };
    try {
      // The members' counts include hidden znodes.
      if (this.isWhole) this.expected = await expectedZnodes(this.cluster, this.path, tree);
      if (this.stopAbove(this.expected ?? 0)) return;
      for await (const nodes of tree.walk(roots, { visibility, ...(this.limit < Infinity && { expect }) })) {
        this.fold.add(nodes);
        if (this.isStopRequested || this.stopAbove(this.fold.znodes)) return;
        await slice.yieldIfDue();
      }
    } finally {
      tree.close();
      this.result = this.fold.finish();
      this.tookMs = clock.now() - this.startedAt;
      dropOlder(this);
    }
    if (this.isStopRequested || !this.isWhole) return;
    if (this.fold.znodes > 1) storeSummary(this.cluster, this.startedAt, this.origin, this.result);
  }
}

export const measurements = new Runner<Measurement>(
  'subtreeSizes',
  20,
  'These sizes have expired; measure again.',
);

function dropOlder(newest: Measurement): void {
  let kept = newest.usage.root.children.length;
  for (const one of measurements.retained().reverse()) {
    if (one === newest || one.isRunning) continue;
    const { length } = one.usage.root.children;
    const isRead = clock.now() > one.startedAt + one.tookMs + readWithinMs;
    if (isRead && kept + length > keptChildrenMax) measurements.drop(one.id);
    else kept += length;
  }
}

export async function startMeasurement(
  cluster: ClusterSettings,
  { path, limit = Infinity }: SizesRequest,
): Promise<Measurement> {
  const seen = await visibleSubtrees(cluster, [path]);
  let started: Measurement | null = null;
  const tree = await openTree(cluster, () => started?.isStopRequested === true);
  const running = measurements.running(cluster).filter(({ isStopRequested }) => !isStopRequested);
  const same = running.find(
    (one) => one.path === path && (one.isVisibleToCaller || (one.isWhole && seen.visibility.seesBelow(path))),
  );
  if (same !== undefined) {
    tree.close();
    same.limit = Math.max(same.limit, limit);
    return same.share();
  }
  if (running.length >= runningPerClusterMax) {
    tree.close();
    const message = `The console is already measuring ${running.length} subtrees of this cluster; wait for one, or stop it.`;
    throw new ApiError('TOO_MANY', message);
  }
  const { origin } = tree;
  const measurement = new Measurement(
    cluster,
    path,
    seen,
    origin,
    origin.source === 'members' && !isFrozen(cluster) ? limit : Infinity,
  );
  started = measurement;
  return measurements.start(measurement, () => measurement.measure(tree));
}
