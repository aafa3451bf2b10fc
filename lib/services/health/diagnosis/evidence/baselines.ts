import 'server-only';
import { gaugeNames, type GaugeName } from '@/lib/api/measures';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';

/** The metrics of the cluster's busiest member at an earlier time. */
export interface Baseline {
  readonly at: number;
  readonly figures: Partial<Record<GaugeName, number>>;
}

const baselineAges = [3_600_000, 86_400_000];
/** A baseline uses the samples within this distance of its age. */
const aroundMs = 300_000;
const baselinesKeptMs = 300_000;

interface BaselineCache {
  at: number;
  baselines: readonly Baseline[];
}

const baselineCache = perCluster('baselines', (): BaselineCache => ({ at: -Infinity, baselines: [] }));

function readBaselines({ id }: ClusterSettings, now: number): Baseline[] {
  const store = new SampleStore(metricsDatabase());
  return baselineAges.flatMap((age) => {
    const at = now - age;
    const rows = store.minutes(id, at - aroundMs, at + aroundMs);
    if (rows.length === 0) return [];
    const figures = gaugeNames.flatMap((name) => {
      const values = rows.flatMap(({ sample }) => sample[name] ?? []);
      return values.length === 0 ? [] : [[name, Math.max(...values)] as const];
    });
    return [{ at, figures: Object.fromEntries(figures) }];
  });
}

/** The metrics of an hour and a day ago change slowly, so they are cached. */
export function baselinesOf(cluster: ClusterSettings, now: number): readonly Baseline[] {
  const cache = baselineCache(cluster);
  if (Math.abs(now - cache.at) > baselinesKeptMs) {
    cache.at = now;
    cache.baselines = [];
    try {
      cache.baselines = readBaselines(cluster, now);
    } catch (error) {
      // A database failure only disables the comparison with the past, not the whole page.
      const fields = { event: 'baselinesFailed', cluster: cluster.id, err: error };
      consoleHost().log.warn(fields, 'older samples could not be read');
    }
  }
  return cache.baselines;
}
