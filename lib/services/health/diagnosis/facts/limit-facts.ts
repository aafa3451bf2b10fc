import 'server-only';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { certificatesOf } from '@/lib/services/core/clusters/certificates';
import { largeZnodes } from '@/lib/services/core/clusters/large-znodes';
import { requestLimit } from '@/lib/services/core/clusters/request-limit';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { readStat } from '@/lib/services/core/clusters/shown-stat';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { SharedReading } from '@/lib/services/core/probes/caches/shared-reading';
import { currentTreeVersion, KeptResult } from '@/lib/services/core/trees/tree-version';
import { isNearLimit, type LimitFacts, type QuotaUse } from '../analysis/limits';
import { forgetQuotas, readQuota, readQuotas, type QuotaFacts } from './quota-uses';

/** Collects facts about limits. Quotas, and znodes that were near a limit, are read again every ten minutes if the tree has changed. */

const everyMs = 600_000;
/** While a page is open, items near a limit are read more often, so that a problem clears soon after it is fixed. */
const nearEveryMs = 10_000;
const nearMax = 10;

/** The session records every Stat, so reading them is enough. */
async function readLarge(cluster: ClusterSettings, most = Infinity): Promise<void> {
  const large = largeZnodes(cluster.id);
  for (const path of new Set(
    large
      .list()
      .slice(0, most)
      .map((near) => near.path),
  ))
    if ((await readStat(clusterSession(cluster).use(), path)).value === null) large.drop(path);
}

const regular = perCluster('limits', (cluster: ClusterSettings) => {
  const kept = new KeptResult<void>();
  const readChanged = async (): Promise<QuotaFacts> => {
    const version = await currentTreeVersion(cluster, clusterSession(cluster).use());
    await kept.get([version], () => readLarge(cluster).catch(() => undefined));
    return readQuotas(cluster, version);
  };
  // A failure counts as a reading, so that it is not retried at once. A failing member is reported elsewhere.
  const read = async (): Promise<QuotaFacts> => {
    await requestLimit(cluster);
    return readChanged().catch(() => {
      forgetQuotas(cluster);
      return { quotas: [], quotasAt: clock.now() };
    });
  };
  return new SharedReading(() => asPurpose(cluster.id, 'checks', read), everyMs);
});

/** The last reading of the quotas that are near their limit. */
interface Near {
  readonly at: number;
  readonly quotas: ReadonlyMap<string, readonly QuotaUse[]>;
}

const near = perCluster('nearLimits', (cluster: ClusterSettings) => {
  const read = async (): Promise<Near> => {
    await readLarge(cluster, nearMax);
    const quotas = new Map<string, readonly QuotaUse[]>();
    const full = (regular(cluster).current()?.quotas ?? []).filter(isNearLimit);
    // The fullest quota is the one that is reported.
    full.sort((left, right) => right.used / right.limit - left.used / left.limit);
    for (const path of [...new Set(full.map((quota) => quota.path))].slice(0, nearMax)) {
      const uses = await readQuota(cluster, path);
      if (uses !== null) quotas.set(path, uses);
    }
    return { at: clock.now(), quotas };
  };
  return new SharedReading(() => asPurpose(cluster.id, 'checks', read), nearEveryMs);
});

function latest(cluster: ClusterSettings, now: number): QuotaFacts {
  const all = regular(cluster).current() ?? { quotas: [], quotasAt: now };
  const again = near(cluster).current();
  if (again === null || again.at < all.quotasAt) return all;
  const rest = all.quotas.filter(({ path }) => !again.quotas.has(path));
  return { ...all, quotas: [...rest, ...[...again.quotas.values()].flat()] };
}

/** Called for an open page, which uses the session anyway. */
export function watchNearLimits(cluster: ClusterSettings): void {
  if (clusterSession(cluster).view().state !== 'connected') return;
  // A failing member is reported elsewhere.
  near(cluster)
    .fresh(clock.now())
    .catch(() => undefined);
}

/** Reads nothing if the console has no session, because that would open one. */
export function limitFacts(cluster: ClusterSettings, now: number): LimitFacts {
  const reading = regular(cluster);
  if (clusterSession(cluster).view().state === 'connected') void reading.fresh(now);
  return {
    ...latest(cluster, now),
    znodes: largeZnodes(cluster.id).list(),
    certificates: certificatesOf(cluster),
  };
}
