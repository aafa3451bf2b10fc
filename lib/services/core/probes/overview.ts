import 'server-only';
import type { OverviewResponse } from '@/lib/api/overview';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { lineageOf } from '../clusters/lineage';
import { clusterSession } from '../clusters/sessions';
import { metricsDatabase } from '../databases/database';
import { EventStore } from '../databases/events';
import { availabilityViewOf } from './impact/impact-monitor';
import { currentLatencyOf, openProbeSessions } from './current-latency';
import { memberView } from './readings/member-row';
import { ensembleHistoryOf, clusterProber } from './prober';
import { availabilityNow } from './quorum/quorum-now';
import { ensembleConfig } from './membership/read-config';
import { treeSummary } from './tree-summary';

const eventsShown = 50;
const termsShown = 20;
/** How long the overview shows that a cluster was replaced. */
const rollbackShownMs = 7 * 86_400_000;
/**
 * How long the first request waits for the tree and the configuration, the same as for the members. Otherwise data that
 * is still loading would be reported as unreadable. Later requests use cached values.
 */
const treeWaitMs = 2_500;

/** Builds the overview from cached data. It waits for members only before the first reading, and then for `afterReading`. */
export async function overview(
  settings: ClusterSettings,
  browsers: number,
  afterReading?: () => Promise<void>,
): Promise<
  Omit<OverviewResponse, 'backups' | 'differences' | 'problems' | 'notes' | 'restart' | 'silences'>
> {
  const prober = clusterProber(settings);
  const [, tree] = await Promise.all([
    prober.listForViewer().then(afterReading),
    treeSummary(settings, treeWaitMs),
    ensembleConfig(settings, treeWaitMs),
  ]);
  const now = clock.now();
  const { members, quorum } = availabilityNow(settings);
  const history = ensembleHistoryOf(settings);
  const events = new EventStore(metricsDatabase()).list(settings.id, {
    from: 0,
    to: now,
    limit: eventsShown,
  });
  const { sessions, watches } = clusterSession(settings).cost();
  const probeSessions = openProbeSessions(settings);
  const { setBack } = lineageOf(settings.id);
  return {
    members: members.map(({ row, id, presence }) => ({
      ...memberView(row, now, { serverId: id, lag: row.reading === null ? null : history.lag(row.reading) }),
      presence,
      latency: currentLatencyOf(settings, row.name),
    })),
    quorum,
    availability: availabilityViewOf(settings),
    terms: history.terms(termsShown),
    events,
    setBack: setBack !== null && now - setBack.at < rollbackShownMs ? setBack : null,
    cost: { sessions, probeSessions, watches, browsers, probesPerMinute: prober.probesPerMinute() },
    emptyTree: tree.emptyTree,
    sampleLoaded: tree.sampleLoaded,
    refreshedAt: Math.max(...members.map(({ row }) => row.reading?.at ?? 0)),
  };
}
