import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { searchNodesMax } from '@/lib/api/searches';
import type { SizesView, SubtreeSize } from '@/lib/api/sizes';
import { dayMs } from '@/lib/base/duration';
import type { ClusterSettings } from '@/lib/config/settings';
import { visibleSubtrees, type VisibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { tooManyZnodesError, walk } from '@/lib/services/core/clusters/walk';
import { Run } from '@/lib/services/core/running/run';
import { Runner } from '@/lib/services/core/running/runner';
import { countOf } from '@/lib/services/tree/edit/count';

/** Measures the size of a subtree and of each child's subtree. One measurement runs per cluster at a time. */

const none: SubtreeSize = { znodes: 0, bytes: 0, newZnodes: 0, newBytes: 0 };

export function withZnode(size: SubtreeSize, bytes: number, isNew: boolean): SubtreeSize {
  return {
    znodes: size.znodes + 1,
    bytes: size.bytes + bytes,
    newZnodes: size.newZnodes + (isNew ? 1 : 0),
    newBytes: size.newBytes + (isNew ? bytes : 0),
  };
}

class Measure extends Run {
  protected readonly failed = { event: 'measureFailed', message: 'sizes failed' };
  private expected: number | null = null;
  private unreadable = 0;
  private total = none;
  private readonly found = new Map<string, SubtreeSize>();

  get view(): SizesView {
    const { id, path, state, startedAt, expected, unreadable, total, error } = this;
    const children = state === 'done' ? Object.fromEntries(this.found) : {};
    return { id, path, state, startedAt, expected, unreadable, total, children, error };
  }

  constructor(
    cluster: ClusterSettings,
    path: string,
    private readonly seen: VisibleSubtrees,
  ) {
    super(cluster, path);
  }

  /** Whether it counts all znodes, not only those that one user may see. */
  get isWhole(): boolean {
    return this.seen.sight.seesBelow(this.path);
  }

  async measure(): Promise<void> {
    const { cluster, path, found, startedAt } = this;
    const { roots, sight } = this.seen;
    const start = path === '/' ? 1 : path.length + 1;
    // The members' count includes hidden znodes.
    this.expected = this.isWhole ? await countOf(cluster, [path]) : null;
    if ((this.expected ?? 0) > searchNodesMax) throw tooManyZnodesError(path, searchNodesMax);
    await walk(cluster, roots, {
      sight,
      nodesMax: searchNodesMax,
      wants: {},
      cancelled: () => this.stopAsked,
      visit: (nodes) => {
        for (const { path: at, stat, readable } of nodes) {
          if (!readable) this.unreadable += 1;
          const [bytes, isNew] = [stat?.dataLength ?? 0, Number(stat?.ctime ?? 0) > startedAt - dayMs];
          this.total = withZnode(this.total, bytes, isNew);
          const [child = ''] = at.slice(start).split('/', 1);
          if (child !== '') found.set(child, withZnode(found.get(child) ?? none, bytes, isNew));
        }
      },
    });
  }
}

const measures = new Runner<Measure>('subtreeSizes', 20, 'These sizes have expired; measure again.');

export async function startMeasure(cluster: ClusterSettings, path: string): Promise<SizesView> {
  const seen = await visibleSubtrees(cluster, [path]);
  const [running] = measures.running(cluster);
  if (
    running?.path === path &&
    (running.isVisibleToCaller || (running.isWhole && seen.sight.seesBelow(path)))
  )
    return running.share().view;
  if (running !== undefined) {
    const what = seen.sight.showsName(running.path) ? running.path : 'another subtree';
    throw new ApiError('TOO_MANY', `The console is measuring ${what}; wait for it, or stop it.`);
  }
  const measure = new Measure(cluster, path, seen);
  return measures.start(measure, () => measure.measure()).view;
}

export const readMeasure = (cluster: ClusterSettings, id: string): SizesView =>
  measures.find(cluster, id).view;

export const stopMeasure = (cluster: ClusterSettings, id: string): SizesView =>
  measures.stop(cluster, id).view;
