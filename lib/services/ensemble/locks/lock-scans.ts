import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ScanView } from '@/lib/api/locks';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { treeReader } from '@/lib/services/core/clusters/walk';
import { deadlocksOf } from './model/deadlocks';
import { lockUseOf } from './model/long-waits';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { requirePath } from '@/lib/services/core/clusters/views';
import { Run } from '@/lib/services/core/running/run';
import { Runner } from '@/lib/services/core/running/runner';
import { clusterSessions } from '../sessions/session-reading';
import { LockScan } from './lock-scan';
import { followLock } from './lock-monitor';
import { deadlocksView } from './owners';

/** One lock scan runs per cluster at a time. It ends by reading the sessions, to show the holders' clients. */

class Scan extends Run {
  protected readonly failed = { event: 'scanFailed', message: 'lock search failed' };
  private readonly scan = new LockScan(
    treeReader(this.cluster, () => this.isStopRequested),
    this.path,
    () => this.isStopRequested,
  );
  /** Cached deadlocks, recomputed only when new locks are found, because many viewers may poll. */
  private deadlocks: { readonly found: number; readonly steps: ReturnType<typeof deadlocksOf> } = {
    found: 0,
    steps: [],
  };

  get view(): ScanView {
    const { id, path, startedAt, state, error } = this;
    const { found, ...progress } = this.scan.progress;
    if (this.deadlocks.found !== found.length)
      this.deadlocks = { found: found.length, steps: deadlocksOf(found) };
    return {
      id,
      path,
      startedAt,
      fault: error?.message ?? null,
      state: error !== null ? 'failed' : state === 'stopped' ? 'cancelled' : state,
      ...progress,
      found: found.map(({ path: at, queue }) => {
        const { family, kind, entries } = queue;
        const waiting = entries.filter(({ holds }) => !holds);
        const since = waiting.flatMap(({ createdAt }) => createdAt ?? []);
        return {
          path: at,
          family,
          kind,
          use: lockUseOf({ path: at, queue }),
          holders: entries.length - waiting.length,
          waiting: waiting.length,
          waitingSince: since.length === 0 ? null : Math.min(...since),
        };
      }),
      deadlocks: deadlocksView(this.deadlocks.steps, clusterSessions(this.cluster).current()),
    };
  }

  async scanAndFollow(): Promise<void> {
    await this.scan.run();
    for (const { path, queue } of this.scan.progress.found)
      if (queue.entries.some(({ holds }) => !holds)) followLock(this.cluster, path);
    // The user will want the holders next. If a member does not answer, the reading itself records that.
    if (!this.isStopRequested) await clusterSessions(this.cluster).fresh(clock.now());
  }
}

const scans = new Runner<Scan>('lockScans', 20, 'This search has expired. Start it again.');

const seesScan = ({ cluster, path }: Scan): boolean => currentPermissions(cluster.id).below('clients', path);

export function startLockScan(cluster: ClusterSettings, path: string): ScanView {
  requirePath(path);
  const [running] = scans.running(cluster);
  if (running !== undefined) {
    if (!seesScan(running))
      throw new ApiError('TOO_MANY', 'Another user is searching for locks on this cluster; try again later.');
    const message = `A search below ${running.path} is running on this cluster; wait for it, or end it.`;
    throw new ApiError('TOO_MANY', message, { id: running.share().id });
  }
  const scan = new Scan(cluster, path);
  return scans.start(scan, () => scan.scanAndFollow()).view;
}

export const readLockScan = (cluster: ClusterSettings, id: string): ScanView => scans.find(cluster, id).view;

export const cancelLockScan = (cluster: ClusterSettings, id: string): ScanView =>
  scans.stop(cluster, id).view;
