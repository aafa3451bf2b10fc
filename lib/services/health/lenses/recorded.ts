import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { clusterHistory } from '@/lib/services/core/journal/recorded-history';
import { Turn } from '@/lib/services/core/meter/turn';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';

/** Which znodes changed since the last round, from a recorder that follows the leader. Then lenses read only these again. */

/** More are not looked through: reading all again costs less. */
const changesMax = 50_000;

export class RecordedChanges {
  /** The newest change when the last round began; null where something may be missing since. */
  private seen: number | null = null;

  constructor(private readonly cluster: ClusterSettings) {}

  private newestId(): number | null {
    if (!clusterRecorder(this.cluster).isLevel) return null;
    for (const [newest] of clusterHistory(this.cluster).find({})) if (newest !== undefined) return newest.id;
    return 0;
  }

  /** Null where nobody knows all changes since the last call. */
  async since(): Promise<readonly string[] | null> {
    const before = this.seen;
    this.seen = this.newestId();
    if (before === null || this.seen === null) return null;
    return before === this.seen ? [] : this.between(before);
  }

  private async between(before: number): Promise<readonly string[] | null> {
    const paths = new Set<string>();
    const turn = new Turn();
    let count = 0;
    for (const changes of clusterHistory(this.cluster).find({})) {
      for (const { id, kind, path } of changes) {
        if (id <= before) return [...paths];
        count += 1;
        if (kind === 'gap' || count > changesMax) return null;
        const own = belowChroot(this.cluster, path);
        if (own !== null) paths.add(own);
      }
      await turn.giveWay();
    }
    return [...paths];
  }
}
