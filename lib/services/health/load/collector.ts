import 'server-only';
import { hourMs } from '@/lib/base/duration';
import { consoleHost, onStop } from '@/lib/config/host';
import { forEachCluster } from '@/lib/config/live-settings';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { isInFuture } from '@/lib/base/clock-history';
import { retentionNow } from '@/lib/config/retention-clock';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { flushWrites, writeLater } from '@/lib/services/core/databases/write-batch';
import { isLargeFleet } from '@/lib/services/core/meter/large-fleet';
import { every } from '@/lib/services/core/periodic/every';
import type { MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { readingListeners } from '@/lib/services/core/probes/reading-listeners';
import { BackgroundReads } from '@/lib/services/core/running/background-reads';
import { ClientPeriods } from './client-periods';
import { LoadStore, type LoadKind } from './load-store';
import { RequestLevel, WordBudget, type RequestCount, type Waits } from './pace';
import { PathPeriods } from './path-periods';
import type { LoadPeriod } from './periods';
import { writeInSteps } from '@/lib/services/core/databases/steps';

/** Summarizes the load of each cluster. It runs right after the probes, so that their totals match its readings. */

const busyEveryMs = 10_000;
const restEveryMs = { least: 30_000, perMember: 10_000 };
/** With hundreds of clusters, readings at rest would be a large part of the console's work. */
const largeFleetFactor = 4;
/** Probes are not evenly spaced, and one that comes a little early must count. */
const earlyShare = 0.2;

function waitsOf({ members }: ClusterSettings): Waits {
  const everyMs = Math.min(busyEveryMs, consoleHost().settings.sampleEveryMs);
  const factor = isLargeFleet() ? largeFleetFactor : 1;
  const restMs = Math.max(restEveryMs.least, members.length * restEveryMs.perMember) * factor;
  return { busyMs: everyMs * (1 - earlyShare), restMs: restMs - everyMs * earlyShare };
}

function requestCounts(rows: readonly MemberRow[]): RequestCount[] {
  return rows.flatMap(({ name, reading }) =>
    reading === null || reading.packetsReceived === null
      ? []
      : { member: name, at: reading.at, received: reading.packetsReceived, own: reading.ownRequests ?? 0 },
  );
}

class LoadCollector {
  private readonly db = metricsDatabase();
  private readonly level = new RequestLevel();
  private readonly periods: { readonly clients: ClientPeriods; readonly paths: PathPeriods };
  private readonly reads: BackgroundReads;
  private at = 0;
  private coarsenedAt: number | null = null;
  private isStopped = false;

  constructor(private readonly cluster: ClusterSettings) {
    const budget = new WordBudget();
    this.periods = { clients: new ClientPeriods(cluster, budget), paths: new PathPeriods(cluster, budget) };
    const message = 'the load could not be summarized';
    this.reads = new BackgroundReads(cluster, { event: 'loadNotSummarized', message });
    readingListeners(cluster.id).subscribe((at) => {
      // A member that answers later than the others would have its requests counted in the next period.
      if (this.isStopped || this.reads.isBusy || clusterProber(cluster).awaitsReading) return;
      this.reads.begin(() => this.advance(at));
    });
  }

  /** Ends the open periods early if they began before a time. Returns whether there is one. */
  want(before: number): boolean {
    const open = Object.values(this.periods).flatMap((periods) => periods.open ?? []);
    const wanted = open.filter(({ from }) => from < before);
    for (const period of wanted) period.isWanted = true;
    return open.length === 0 || wanted.length > 0;
  }

  /** Stores the waiting rows before the cluster's id can get another meaning. */
  stop(): void {
    this.isStopped = true;
    flushWrites(this.db);
  }

  private async advance(at: number): Promise<void> {
    const { clients, paths } = this.periods;
    // A period across a jump of the clock would replace all that it overlaps.
    const hasJumped = at < this.at || isInFuture(at, this.at + consoleHost().settings.sampleEveryMs);
    if (hasJumped) clients.open = paths.open = this.coarsenedAt = null;
    this.at = at;
    const rows = clusterProber(this.cluster).list();
    if (rows.some(({ reading }) => reading === null)) return;
    const step = this.level.advance(at, requestCounts(rows));
    const waits = waitsOf(this.cluster);
    const ended = await Promise.all([clients.advance(step, rows, waits), paths.advance(step, rows, waits)]);
    for (const period of ended[0]) this.store('clients', period);
    for (const period of ended[1]) this.store('paths', period);
  }

  private store(kind: LoadKind, period: LoadPeriod): void {
    if (this.isStopped) return;
    const { id } = this.cluster;
    const store = new LoadStore(this.db);
    writeLater(this.db, `load ${id} ${kind} ${period.to}`, () => store.add(id, kind, period));
    // After a restart, it continues where the last console stopped.
    const now = Math.min(period.to, retentionNow());
    const since = (this.coarsenedAt ??= Math.min(store.newest(id) ?? Infinity, now) - hourMs);
    if (now - since < hourMs) return;
    this.coarsenedAt = now;
    store.coarsen(id, since, now);
  }
}

const collectors = perCluster(
  'loadCollectors',
  (cluster: ClusterSettings) => new LoadCollector(cluster),
  (collector) => collector.stop(),
);

/** Asks for summaries up to a time. Returns true if some are still to come. */
export const wantLoadUntil = (cluster: string, until: number): boolean =>
  collectors.made(cluster)?.want(until) ?? false;

export function startCollectingLoad(): void {
  forEachCluster((cluster) => isFrozen(cluster) || collectors(cluster));
  const loop = every('pruneLoad', hourMs, () => {
    const db = metricsDatabase();
    return writeInSteps(db, () => new LoadStore(db).prune(retentionNow()));
  });
  // A console that is restarted often must prune too.
  loop.runIn(restEveryMs.least);
  onStop('work', loop.stop);
}
