import 'server-only';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withProgress } from '../impact/progress';
import { impactRecordOf } from '../impact/stored-record';
import { overload } from '@/lib/services/core/meter/overload';
import { listMonitor } from '../membership/list-monitor';
import type { MemberTrail } from '../readings/not-serving';
import { ensembleHistoryOf, clusterProber } from '../prober';
import { type Availability, availabilityOf } from './quorum';
import { lastEnsembleConfig, reportedConfigs } from '../membership/read-config';
import { restartLoop } from '../readings/restart-loop';

/** The conclusions about a cluster from its last readings. All pages, alerts and restarts share them. */

/** The cached result expires even without a new reading, because a session that stays connected is evidence too. */
const keptMs = 15_000;
/** An overloaded console discards inconclusive probes. Its last readings then stay valid for this long. */
const staleAfter = { intervals: 3, leastMs: 60_000 };

export function trailsOf(cluster: ClusterSettings): MemberTrail[] {
  const history = ensembleHistoryOf(cluster);
  return clusterProber(cluster)
    .list()
    .map(({ name }) => ({ name, readings: history.trailOf(name).list() }));
}

interface Cached {
  last: { readonly sources: readonly unknown[]; readonly at: number; readonly found: Availability } | null;
}

const cached = perCluster('availability', (_: ClusterSettings): Cached => ({ last: null }), 'forget');

/** A member in a restart loop gives no fault tolerance, even if it is running right now. */
export function withoutUnsteady(found: Availability, now: number): Availability {
  const { quorum, members } = found;
  const rows = members.map(({ row }) => row);
  const unsteady = members.filter(
    ({ row, presence, isRemoved }) =>
      presence === 'serving' &&
      !isRemoved &&
      row.lastRole !== 'observer' &&
      restartLoop(row, rows, now) !== null,
  ).length;
  if (unsteady === 0) return found;
  const canLose = quorum.canLose === null ? null : Math.max(0, quorum.canLose - unsteady);
  return { ...found, quorum: { ...quorum, canLose, canLoseAtLeast: undefined } };
}

/** Returns the same object until one of its sources changes. */
export function availabilityNow(cluster: ClusterSettings): Availability {
  const now = clock.now();
  const rows = clusterProber(cluster).list();
  const config = lastEnsembleConfig(cluster);
  const reports = rows.map(({ name }) => reportedConfigs(cluster).get(name));
  const lists = rows.map(({ name }) => listMonitor(cluster).lists.get(name));
  const { state, member, timeoutMs } = clusterSession(cluster).view();
  const session =
    state === 'connected' && member !== null && timeoutMs !== null ? { member, at: now, timeoutMs } : null;
  const sources = [config, session?.member, ...rows, ...reports, ...lists];
  const cache = cached(cluster);
  const { last } = cache;
  if (
    last !== null &&
    Math.abs(now - last.at) < keptMs &&
    sources.every((one, index) => one === last.sources[index])
  )
    return last.found;
  const members = trailsOf(cluster).map(({ readings }, index) => ({
    member: cluster.members[index]!,
    row: rows[index]!,
    readings,
    report: reports[index],
    list: lists[index],
  }));
  const staleMs = Math.max(staleAfter.leastMs, staleAfter.intervals * consoleHost().settings.sampleEveryMs);
  const staleBefore = overload() === null ? undefined : now - staleMs;
  const byRoles = withoutUnsteady(availabilityOf(members, config, { session, staleBefore }), now);
  const found = withProgress(byRoles, impactRecordOf(cluster));
  cache.last = { sources, at: now, found };
  return found;
}

/** Whether all members have been read, and none of them is seen to serve. */
export const isClusterOut = (cluster: ClusterSettings): boolean =>
  availabilityNow(cluster).members.every(
    ({ row, presence, contact }) =>
      row.reading !== null &&
      presence !== 'serving' &&
      contact.kind !== 'serves' &&
      contact.kind !== 'hidesRole',
  );
