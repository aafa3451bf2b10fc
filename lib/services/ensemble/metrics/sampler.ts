import 'server-only';
import { memberName } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import { consoleHost, processSingleton } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { processFigures } from '@/lib/services/core/meter/process-figures';
import { every, type Loop } from '@/lib/services/core/periodic/every';
import { latestMonitors } from '@/lib/services/core/probes/monitors';
import { ensembleHistoryOf, clusterProber, type Prober } from '@/lib/services/core/probes/prober';
import type { ProbeReading } from '@/lib/services/core/probes/reading';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { EventStore } from '@/lib/services/core/databases/events';
import { TermStore } from '@/lib/services/core/databases/terms';
import { minuteMs } from '@/lib/base/duration';
import { sampleOf } from './fields';
import { keyHistoryOf } from './keys';
import { SampleStore } from './sample-store';

/** Samples every cluster at regular intervals, whether or not a page is open. */

const rounds = () => processSingleton('sampledAt', () => new Map<string, number>());

/** Returns when a cluster's last round ended, even if no member answered, or null before the first. */
export function sampledAt(cluster: string): number | null {
  return rounds().get(cluster) ?? null;
}

export interface Sampled {
  readonly id: string;
  readonly prober: Prober;
  /** Returns a member's readings of the last minutes, including those not made for sampling. */
  readonly trailOf: (member: string) => readonly ProbeReading[];
  readonly onRound?: (at: number, readings: ReadonlyMap<string, ProbeReading>) => void;
}

/**
 * Clusters are staggered across each interval. Many replies at once would survive V8's young generation and cost far
 * more to collect.
 */
export class Sampler {
  private readonly loops: Loop[] = [];
  /** The time of the reading in each member's last sample. */
  private readonly sampledTo = new Map<string, number>();
  private rolledAt = 0;
  private stopped = false;

  constructor(
    private readonly everyMs: number,
    private readonly clusters: readonly Sampled[],
    private readonly samples: SampleStore,
    private readonly pruned: readonly { prune(now: number): void }[],
  ) {}

  /** Samples immediately, and then each cluster at its own offset in every interval. */
  start(): void {
    this.clusters.forEach((cluster, index) => {
      const offsetMs = Math.floor((index * this.everyMs) / this.clusters.length);
      this.repeat(offsetMs, (due) => this.sample(cluster, due), clock.now());
    });
    this.repeat(0, (due) => this.housekeeping(due));
  }

  stop(): void {
    this.stopped = true;
    for (const loop of this.loops) loop.stop();
  }

  /**
   * Runs `work` at `firstDue`, and `offsetMs` after each multiple of the interval. A slow run skips the runs that it
   * overlaps.
   */
  private repeat(offsetMs: number, work: (due: number) => Promise<void> | void, firstDue?: number): void {
    let due = 0;
    const untilDue = (): number => {
      const now = clock.now();
      due = firstDue ?? (Math.floor((now - offsetMs) / this.everyMs) + 1) * this.everyMs + offsetMs;
      firstDue = undefined;
      return Math.max(0, due - now);
    };
    this.loops.push(every('sampling', untilDue, () => work(due)));
  }

  private async sample({ id, prober, trailOf, onRound }: Sampled, due: number): Promise<void> {
    const readings = await prober.refresh(this.everyMs / 2);
    if (this.stopped) return;
    rounds().set(id, clock.now());
    const rows = [...readings].flatMap(([member, reading]) => {
      const key = `${id} ${member}`;
      const sample = sampleOf(reading, trailOf(member), this.sampledTo.get(key) ?? 0);
      this.sampledTo.set(key, reading.at);
      return sample === null ? [] : [{ at: due, member, sample }];
    });
    onRound?.(due, readings);
    this.samples.add(id, rows);
  }

  private housekeeping(now: number): void {
    // The clock may have been set back.
    if (Math.abs(now - this.rolledAt) < minuteMs) return;
    this.rolledAt = now;
    this.samples.prune(now);
    // Wait half a minute, because a running round may still belong to the minute that just ended.
    this.samples.rollUp(now - minuteMs / 2);
    this.samples.coarsen(now);
    for (const store of this.pruned) store.prune(now);
  }
}

/** A member's newest complete reply is older than its reading if it has stopped answering. */
function keepKeys(cluster: ClusterSettings, at: number, readings: ReadonlyMap<string, ProbeReading>): void {
  const monitors = [...latestMonitors(cluster.id)].filter(
    ([member, monitor]) => monitor.at >= (readings.get(member)?.at ?? Infinity),
  );
  keyHistoryOf(cluster).add(at, new Map(monitors));
}

/** Starts sampling all configured clusters. A second call does nothing. */
export function startSampler(): void {
  processSingleton('sampler', () => {
    processFigures();
    const { settings, log, onStop } = consoleHost();
    const db = metricsDatabase();
    const sampler = new Sampler(
      settings.sampleEveryMs,
      settings.clusters.map((cluster: ClusterSettings) => ({
        id: cluster.id,
        prober: clusterProber(cluster),
        trailOf: (member) => ensembleHistoryOf(cluster).trailOf(member).list(),
        onRound: (at, readings) => keepKeys(cluster, at, readings),
      })),
      new SampleStore(db),
      [new EventStore(db), new TermStore(db)],
    );
    const members = settings.clusters.flatMap((cluster) => cluster.members.map(memberName));
    log.info(
      { event: 'sampling', everyMs: settings.sampleEveryMs, members: members.length },
      'metrics are sampled',
    );
    sampler.start();
    onStop.push(() => sampler.stop());
    return sampler;
  });
}
