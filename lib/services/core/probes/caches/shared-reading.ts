import { readingEveryMs } from '@/lib/api/reading';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';

/**
 * Shares an expensive read among all callers. At most one runs at a time, and its result is reused until `everyMs`
 * after it began, which limits the load on the members.
 */
export class SharedReading<Reading> {
  private last: Reading | null = null;
  private startedAt = -Infinity;
  private pending: Promise<Reading> | null = null;

  constructor(
    private readonly read: () => Promise<Reading>,
    private readonly everyMs = readingEveryMs,
  ) {}

  current(): Reading | null {
    return this.last;
  }

  /** Returns the last result if it is recent enough, or else reads again. Failures are not cached. */
  fresh(now: number): Promise<Reading> {
    if (this.pending !== null) return this.pending;
    if (this.last !== null && Math.abs(now - this.startedAt) < this.everyMs)
      return Promise.resolve(this.last);
    return this.renew(now);
  }

  /** Reads again even if the last result is recent, so the caller must pace itself. A read in progress is shared. */
  renew(now: number): Promise<Reading> {
    if (this.pending !== null) return this.pending;
    this.startedAt = now;
    this.pending = this.read()
      .then((reading) => (this.last = reading))
      .finally(() => (this.pending = null));
    return this.pending;
  }
}

export function clusterReading<Reading>(
  name: string,
  cluster: ClusterSettings,
  read: () => Promise<Reading>,
  everyMs?: number,
): SharedReading<Reading> {
  return perCluster(`readings.${name}`, () => new SharedReading(read, everyMs))(cluster);
}
