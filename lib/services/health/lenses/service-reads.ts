import 'server-only';
import { LRUCache } from 'lru-cache';
import { oneAtATime } from '@/lib/base/one-at-a-time';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { Reading, type LensSource } from '@/lib/lenses/reading';
import { decodedText } from './root-reader';
import { clusterLenses } from './rounds';
import { LensZnodeCache } from './znode-cache';

/**
 * Reads single interfaces for their pages. A round can be minutes old, and the table below the answer is live. All
 * viewers of an interface share a cache, so an unchanged tree costs one request.
 */

const kept = { interfaces: 20, ms: 120_000 };
/** About 10,000 URLs. */
const readingBytesMax = 16 << 20;

class ServiceReads {
  private readonly caches = new LRUCache<string, LensZnodeCache>({
    max: kept.interfaces,
    ttl: kept.ms,
    ttlAutopurge: true,
  });
  private readonly enqueue = oneAtATime();
  private isStopped = false;

  constructor(private readonly cluster: ClusterSettings) {}

  /** Runs one piece of work at a time. `key` names the znodes that it probably reads again next time. */
  read<Result>(key: string, work: (reading: Reading) => Promise<Result>): Promise<Result> {
    return this.enqueue(async () => {
      const znodes = this.caches.get(key) ?? new LensZnodeCache(this.cluster, () => this.isStopped);
      this.caches.set(key, znodes);
      znodes.evictUnwatched();
      znodes.beginRound();
      znodes.beginPass('reports');
      try {
        return await work(new Reading(this.sourceOf(znodes), readingBytesMax));
      } finally {
        znodes.endRound();
      }
    });
  }

  stop(): void {
    this.isStopped = true;
    this.caches.clear();
  }

  private sourceOf(znodes: LensZnodeCache): LensSource {
    const slice = new TimeSlice();
    return {
      now: clock.now(),
      stats: (paths) => znodes.stats(paths),
      znodes: (paths) => znodes.znodes(paths),
      children: (path) => znodes.children(path),
      text: decodedText,
      timeOfZxid: () => null,
      isConnected: () => null,
      follow: () => Promise.resolve(),
      rootsOf: (system) => clusterLenses(this.cluster).roots.pathsOf(system),
      yieldIfDue: () => slice.yieldIfDue(),
    };
  }
}

export const serviceReads = perCluster(
  'serviceReads',
  (cluster: ClusterSettings) => new ServiceReads(cluster),
  (one) => one.stop(),
);
