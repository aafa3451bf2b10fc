import 'server-only';
import type { AvailabilityFigure, AvailabilityView, EpisodeView, Span } from '@/lib/api/availability';
import type { Member } from '@/lib/base/connection-string';
import { hourMs, minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { clusterSession } from '../../clusters/sessions';
import { clusterProbe } from '../../latency/cluster-probe';
import { isLargeFleet } from '../../meter/large-fleet';
import { overload } from '../../meter/overload';
import { every, type Loop } from '../../periodic/every';
import { openProbeSessions } from '../current-latency';
import { clusterProber } from '../prober';
import type { Availability } from '../quorum/quorum';
import { availabilityNow } from '../quorum/quorum-now';
import { readingListeners } from '../reading-listeners';
import { type Episode, isBand, isOutage, isShownKind, overlap } from './episodes';
import type { ImpactRecord } from './record';
import { serves } from './stall-signs';
import { impactRecordOf, storedRecordOf } from './stored-record';

/** Updates a cluster's impact record after each reading. It sends extra probes only after a sign of trouble. */

const pollEveryMs = { usual: 1_000, largeFleet: 2_000 };
/** The time between two readings counts as observed only if it is at most this long. */
const gapMax = { samples: 3, leastMs: 30_000 };

class ImpactMonitor {
  private readonly record: ImpactRecord;
  private loop: Loop | null = null;
  private isStopped = false;
  private calm: { readonly at: number; readonly roles: string; readonly found: Availability } | null = null;

  constructor(private readonly cluster: ClusterSettings) {
    this.record = impactRecordOf(cluster);
    readingListeners(cluster.id).subscribe((at) => this.conclude(at));
  }

  private conclude(at: number): void {
    const { cluster, record } = this;
    if (this.isStopped) return;
    const gapMaxMs = Math.max(gapMax.leastMs, gapMax.samples * consoleHost().settings.sampleEveryMs);
    const hasProbe = openProbeSessions(cluster) > 0;
    const hasSession = hasProbe || clusterSession(cluster).view().state === 'connected';
    record.conclude(at, this.availabilityAt(at), gapMaxMs, hasSession);
    storedRecordOf(cluster).storeIfDue(at);
    if (record.needsReadings(hasProbe)) clusterProber(cluster).probeEarly();
    if (record.isSuspicious(at)) this.pollFaster();
  }

  /** Caches the quorum analysis, which costs as much as a probe and does not change while all members keep their roles. */
  private availabilityAt(at: number): Availability {
    const { cluster, record, calm } = this;
    const rows = clusterProber(cluster).list();
    const isCalm =
      rows.every(({ reading }) => reading !== null && serves(reading)) &&
      record.stalls.size === 0 &&
      !record.isSuspicious(at);
    const roles = isCalm ? rows.map(({ reading }) => reading!.role).join() : null;
    if (calm?.roles === roles && Math.abs(at - calm.at) < minuteMs) return calm.found;
    const found = availabilityNow(cluster);
    this.calm = roles === null || found.quorum.writes !== 'yes' ? null : { at, roles, found };
    return found;
  }

  /**
   * Probes at once when the latency probe loses a connection. A process can be back within a second, and without `mntr`
   * its closed port is the only evidence of the restart.
   */
  noteLoss(member: Member, what: 'connection' | 'port'): void {
    if (this.isStopped) return;
    const prober = clusterProber(this.cluster);
    if (what === 'port') return void prober.refreshAnswering(0, [member]);
    this.record.noteLoss(clock.now());
    prober.probeEarly();
  }

  /** Starts probing every second or two, until the signs of trouble are old. Call this when a probe request is overdue. */
  pollFaster(): void {
    if (this.loop !== null || this.isStopped) return;
    this.loop = every(
      'probing',
      () => pollEveryMs[isLargeFleet() ? 'largeFleet' : 'usual'],
      () => this.poll(),
    );
    this.loop.runIn(0);
  }

  /** Prefers a sync to a four-letter word, because it is cheaper and members do not log it. */
  private poll(): void {
    const { cluster, record } = this;
    record.addProbes();
    if (!record.isSuspicious(clock.now())) return this.pause();
    if (overload() !== null) return;
    const hasProbe = openProbeSessions(cluster) > 0;
    if (hasProbe) clusterProbe(cluster).sendExtraSync();
    if (!hasProbe || record.needsReadings(true)) void clusterProber(cluster).refresh(pollEveryMs.usual / 2);
  }

  private pause(): void {
    this.loop?.stop();
    this.loop = null;
  }

  stop(): void {
    this.isStopped = true;
    this.pause();
  }
}

export const impactMonitor = perCluster(
  'impactMonitors',
  (cluster: ClusterSettings) => new ImpactMonitor(cluster),
  (monitor) => monitor.stop(),
);

/** Returns the availability of the last seven days. A snapshot has none, and neither has a cluster before its first probe. */
export const availabilityFigureOf = (cluster: ClusterSettings): AvailabilityFigure | undefined =>
  isFrozen(cluster) ? undefined : storedRecordOf.made(cluster.id)?.record.figure(clock.now());

function viewsOf(episodes: readonly Episode[], range: Span): EpisodeView[] {
  const views = episodes.flatMap((one) => {
    const { kind, member, from, to } = one;
    return isShownKind(kind) && overlap(one, range)
      ? { kind, member, from, to, isOutage: isOutage(one) }
      : [];
  });
  return views.sort((left, right) => left.from - right.from);
}

/** Returns the times in which no member was seen to serve. */
export const bandsOf = (cluster: ClusterSettings, range: Span): EpisodeView[] =>
  viewsOf(storedRecordOf.made(cluster.id)?.record.episodes.filter(isBand) ?? [], range);

/** Adds the last hour to the figure. */
export function availabilityViewOf(cluster: ClusterSettings): AvailabilityView | undefined {
  const figure = availabilityFigureOf(cluster);
  if (figure === undefined) return undefined;
  const { episodes, observed } = impactRecordOf(cluster);
  const to = clock.now();
  const from = to - hourMs;
  const lastHour = {
    from,
    to,
    observed: observed.filter((span) => span.to >= from),
    episodes: viewsOf(episodes, { from, to: Infinity }),
  };
  return { ...figure, lastHour };
}
