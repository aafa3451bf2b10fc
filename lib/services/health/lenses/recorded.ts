import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';

/** Gets the changed znodes from a recorder that follows the leader, so that lenses read only those again. */

/** With more changes, it is cheaper to read everything again. */
const changesMax = 50_000;

export class RecordedChanges {
  /** The newest change at the start of the last round, or null if changes may be missing. */
  private seen: number | null = null;

  /** Whether the last result of `since` includes a new persistent znode. */
  hasCreations = false;

  constructor(private readonly cluster: ClusterSettings) {}

  /** Whether the next call of `since` can know all changes. */
  get isComplete(): boolean {
    return this.seen !== null;
  }

  private newestId(): number | null {
    if (!clusterRecorder(this.cluster).isInSync) return null;
    for (const [newest] of recordedHistoryOf(this.cluster).find({}))
      if (newest !== undefined) return newest.id;
    return 0;
  }

  /** Returns the paths changed since the last call, or null if they are not all known. */
  async since(): Promise<readonly string[] | null> {
    const before = this.seen;
    this.seen = this.newestId();
    this.hasCreations = false;
    if (before === null || this.seen === null) return null;
    return before === this.seen ? [] : this.between(before);
  }

  private async between(before: number): Promise<readonly string[] | null> {
    const paths = new Set<string>();
    const slice = new TimeSlice();
    let count = 0;
    for (const changes of recordedHistoryOf(this.cluster).find({})) {
      for (const { id, kind, path, after } of changes) {
        if (id <= before) return [...paths];
        count += 1;
        if (kind === 'gap' || count > changesMax) return null;
        const own = belowChroot(this.cluster, path);
        if (own === null) continue;
        paths.add(own);
        this.hasCreations ||= kind === 'create' && after?.stat.ephemeralOwner === 0n;
      }
      await slice.yieldIfDue();
    }
    return [...paths];
  }
}
