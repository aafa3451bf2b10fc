import 'server-only';
import { minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import { probeModeOf } from '@/lib/config/probe-mode';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { clusterProbe } from '@/lib/services/core/latency/cluster-probe';
import { memberProbes } from '@/lib/services/core/latency/own-probes';
import { overload } from '@/lib/services/core/meter/overload';
import { every, type Loop } from '@/lib/services/core/periodic/every';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { earlyEveryMs, type EarlyRound } from './early-rounds';
import { sampleOf, withoutSetUp } from './fields';
import { ProbeCursor } from './probe-findings';
import { SampleStore } from './sample-store';
import { WriteRate } from './write-rate';

/**
 * Samples a new cluster every second while one of its pages is open, so that its charts have lines at once. These early
 * samples stay in memory, and only the charts use them. Code that counts or merges samples sees only the stored ones.
 */

const roundsMax = minuteMs / earlyEveryMs;
/** A cluster is new for a minute after its first sample, or for three sampling intervals if that is longer. */
const newFor = { leastMs: minuteMs, intervals: 3 };
/** After this time, the stored samples alone fill a chart. */
const keptFor = { leastMs: 5 * minuteMs, intervals: 10 };
/** If the regular interval is shorter than this, no early samples are needed. */
const intervalMinMs = 3 * earlyEveryMs;
/** A page without an event stream counts as open for this long after it has loaded its charts. */
const viewedForMs = 3 * earlyEveryMs;
/** The minimum pause between two rounds, for slow members. It is also the maximum age of a reading that a round reuses. */
const pauseMinMs = earlyEveryMs / 2;

class EarlySampler {
  private rounds: readonly EarlyRound[] = [];
  private readonly cursors = new Map<string, ProbeCursor>();
  private readonly writeRates = new Map<string, WriteRate>();
  private loop: Loop | null = null;
  private allowedAt: number | null = null;
  private isStopped = false;
  private pages: { readonly browsers: number } | null = null;
  private viewedAt = -Infinity;
  private startedAt = -Infinity;
  /** The time of the cluster's first sample. */
  private firstAt: number | null = null;

  constructor(private readonly cluster: ClusterSettings) {}

  /** Call this when the regular sampling runs. Until then, the stored samples may be another cluster's. */
  allow(): void {
    if (!isFrozen(this.cluster)) this.allowedAt ??= clock.now();
    this.wake();
  }

  /** Call this when a page opens its event stream. */
  follow(pages: { readonly browsers: number }): void {
    this.pages = pages;
    this.wake();
  }

  /** Returns the rounds for a page's charts, and whether more are about to follow. */
  view(): { readonly rounds: readonly EarlyRound[]; readonly isRunning: boolean } {
    this.viewedAt = clock.now();
    this.lookUpFirst();
    this.wake();
    if (!this.isYoungerThan(keptFor)) this.rounds = [];
    const rows = clusterProber.made(this.cluster.id)?.list() ?? [];
    const isSilent = rows.length > 0 && rows.every(({ reading }) => reading?.up === false);
    return { rounds: this.rounds, isRunning: this.isWanted() && !isSilent };
  }

  stop(): void {
    this.isStopped = true;
    this.loop?.stop();
  }

  private lookUpFirst(): void {
    if (this.firstAt !== null || this.allowedAt === null) return;
    const oldest = new SampleStore(metricsDatabase()).oldest(this.cluster.id) ?? this.rounds[0]?.at;
    if (oldest === undefined) return;
    // A rolled-up sample is dated at the start of its minute.
    const isRolledUp = oldest === Math.floor(this.allowedAt / minuteMs) * minuteMs;
    this.firstAt = isRolledUp ? this.allowedAt : oldest;
  }

  private isYoungerThan({ leastMs, intervals }: typeof newFor): boolean {
    const limitMs = Math.max(leastMs, intervals * consoleHost().settings.sampleEveryMs);
    return Math.abs(clock.now() - (this.firstAt ?? clock.now())) < limitMs;
  }

  private isNew(): boolean {
    if (consoleHost().settings.sampleEveryMs < intervalMinMs) return false;
    return this.rounds.length < roundsMax && this.isYoungerThan(newFor);
  }

  private isWanted(): boolean {
    const isOpen = (this.pages?.browsers ?? 0) > 0 || Math.abs(clock.now() - this.viewedAt) <= viewedForMs;
    return isOpen && this.allowedAt !== null && !this.isStopped && this.isNew();
  }

  private wake(): void {
    if (!this.isWanted()) return;
    const pause = () => (this.loop !== null && this.isWanted() ? Math.max(pauseMinMs, this.dueInMs()) : null);
    this.loop ??= every('sampling', pause, () => this.sample());
    if (this.loop.isIdle) this.loop.runIn(this.dueInMs());
  }

  private dueInMs(): number {
    return Math.max(0, earlyEveryMs - Math.abs(clock.now() - this.startedAt));
  }

  private async sample(): Promise<void> {
    const { cluster } = this;
    const at = (this.startedAt = clock.now());
    this.lookUpFirst();
    if (!this.isWanted() || overload() !== null) return;
    const readings = await clusterProber(cluster).refreshAnswering(pauseMinMs);
    // Rounds are limited in number, so empty ones do not count until a member has answered.
    if (readings.size === 0 && this.rounds.length === 0) return;
    const probe = clusterProbe(cluster);
    await probe.runExtra();
    const mode = probeModeOf(cluster);
    const rows = [...readings].flatMap(([member, reading]) => {
      if (reading.inconclusive !== undefined) return [];
      const timed = mode === 'off' ? {} : this.cursorOf(member).next(at - earlyEveryMs, mode === 'writes');
      const rate = this.writeRates.getOrInsertComputed(member, () => new WriteRate());
      const writes = rate.next(reading, earlyEveryMs);
      const sample = sampleOf(reading, [reading], 0, { ...timed, ...writes });
      if (sample === null) return [];
      return {
        at,
        member,
        sample: withoutSetUp(sample, { isBefore: probe.precedesSetUp(reading.at), follows: false }),
      };
    });
    this.rounds = [...this.rounds, { at, rows }];
  }

  private cursorOf(member: string): ProbeCursor {
    const probe = memberProbes(this.cluster).get(member)!;
    return this.cursors.getOrInsertComputed(
      member,
      () =>
        new ProbeCursor({
          roundTrip: probe.roundTrip,
          measurements: (kind) => probe.extraMeasurements(kind),
        }),
    );
  }
}

export const earlySampler = perCluster(
  'earlySamplers',
  (cluster: ClusterSettings) => new EarlySampler(cluster),
  (sampler) => sampler.stop(),
);
