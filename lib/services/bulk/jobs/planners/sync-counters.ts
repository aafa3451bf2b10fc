import 'server-only';
import { nextSequence } from '@/lib/base/sequence-numbers';
import { isConnectionFault } from '@/lib/client/faults';
import { readZnodeStats } from '@/lib/data/subtree/read-znodes';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { absolutePath, parentPath, relativePath } from '@/lib/protocol/path';
import type { ComparisonStore } from '../../compare/pairs';
import type { Side } from '../../compare/side';
import type { NewItem } from '../items/item';
import type { PlanBuilder } from '../planning/plan';

/** A comparison stores no sequence counters, so a sync reads them from the left side if that is a live tree. */
export class SyncCounters {
  private isUnreachable = false;

  constructor(
    private readonly left: Side,
    private readonly target: string,
    private readonly plan: PlanBuilder,
  ) {}

  /** Without the left side, the counters follow from the names of the new children. */
  async addTo(items: readonly NewItem[]): Promise<readonly NewItem[]> {
    const {
      cluster,
      state: { side },
    } = this.left;
    const creates = items.filter(({ op }) => op === 'create');
    if (cluster === null || side.kind !== 'tree' || side.at !== undefined) return items;
    if (creates.length === 0 || this.isUnreachable) return items;
    const paths = creates.map(({ path }) => absolutePath(side.path, relativePath(this.target, path)));
    try {
      const stats = await readZnodeStats(await this.plan.treeOf(cluster), paths);
      const counters = new Map(
        stats.map((stat, at) => [creates[at], stat === null || stat === 'hidden' ? 0 : nextSequence(stat)]),
      );
      return items.map((item) => ({ ...item, counter: counters.get(item) ?? 0 }));
    } catch (error) {
      if (!isConnectionFault(error)) throw error;
      this.isUnreachable = true;
      return items;
    }
  }

  /** A comparison usually leaves out ephemerals. They show whether their parent is a lock or a registry. */
  async noteNumbered(store: ComparisonStore): Promise<void> {
    const { plan } = this;
    const { counters } = plan.parents;
    if (plan.keptCounters === 'all' || counters.behind().length === 0) return;
    const slice = new TimeSlice();
    for (const batch of store.pairs()) {
      for (const { path, left } of batch) {
        if (left === null) continue;
        const at = absolutePath(this.target, path);
        if (counters.isBehind(parentPath(at))) counters.noteSourceChild(at, left.kind === 'ephemeral');
      }
      await slice.yieldIfDue();
      if (plan.cancelled()) return;
    }
  }
}
