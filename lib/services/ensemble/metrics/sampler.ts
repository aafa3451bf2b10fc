import 'server-only';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { onSettingsChange } from '@/lib/config/live-settings';
import { perCluster } from '@/lib/config/per-cluster';
import { probeModeOf } from '@/lib/config/probe-mode';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { impactMonitor } from '@/lib/services/core/probes/impact/impact-monitor';
import { impactRecordOf } from '@/lib/services/core/probes/impact/stored-record';
import { clusterProbe, type Turn } from '@/lib/services/core/latency/cluster-probe';
import { memberProbes } from '@/lib/services/core/latency/own-probes';
import { overload } from '@/lib/services/core/meter/overload';
import { processFigures } from '@/lib/services/core/meter/process-figures';
import { every, type Loop } from '@/lib/services/core/periodic/every';
import { ensembleHistoryOf, clusterProber, type Prober } from '@/lib/services/core/probes/prober';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { EventStore } from '@/lib/services/core/databases/events';
import { TermStore } from '@/lib/services/core/databases/terms';
import { flushWrites } from '@/lib/services/core/databases/write-batch';
import { memberName } from '@/lib/base/connection-string';
import { minuteMs } from '@/lib/base/duration';
import { retentionEnd, retentionNow } from '@/lib/config/retention-clock';
import { FolderStore } from '../folders/folder-store';
import { earlySampler } from './early-sampler';
import { sampleOf, withoutSetUp } from './fields';
import { KeyStore } from './key-store';
import { keepKeys } from './keys';
import { ProbeCursor, type ProbeFindings } from './probe-findings';
import { SampleStore } from './sample-store';
import { StallCursor } from './stall-cursor';
import { WriteRate } from './write-rate';
import { writeInSteps } from '@/lib/services/core/databases/steps';

/** Samples every cluster at regular intervals, whether or not a page is open. */

export interface Sampled {
  readonly id: string;
  readonly prober: Pick<Prober, 'refresh'>;
  /** Returns a member's readings of the last minutes, including those not made for sampling. */
  readonly trailOf: (member: string) => readonly ProbeReading[];
  /** Runs the latency probe, and returns its results by member. */
  readonly timeRequests?: (
    readings: ReadonlyMap<string, ProbeReading>,
    turn: Turn,
  ) => Promise<ReadonlyMap<string, ProbeFindings>>;
  /** Whether the writes after a reading at this time include the opening of the latency probe's first sessions. */
  readonly precedesSetUp?: (at: number) => boolean;
  /** Returns the length of a stall that the member had since its last sample. */
  readonly stallOf?: (member: string, reading: ProbeReading) => number | undefined;
  readonly onRound?: (at: number, readings: ReadonlyMap<string, ProbeReading>) => void;
}

/** Clusters are sampled in time slots of this length. Waking the process costs more than a probe, so a few share a slot. */
const turnMs = 200;
/** Clusters that are added together get their first probe in groups of this size, one group per turn. */
const firstGroup = 10;

interface Entry {
  readonly loop: Loop;
  /** The position of its turn in the interval, from 0 to below 1. */
  readonly phase: number;
  /** The scheduled time of its next or running round. */
  due: number;
  /** The time of its last round, or null before the first. */
  last: number | null;
  /** By member. */
  readonly writeRates: Map<string, WriteRate>;
}

/**
 * Clusters are staggered across each interval. Many replies at once would survive V8's young generation and cost far
 * more to collect.
 */
export class Sampler {
  private readonly entries = new Map<string, Entry>();
  private readonly housekeeper = every(
    'metricsRetention',
    // In the middle of a minute, all samples of the minute before are stored.
    () => minuteMs - ((clock.now() + minuteMs / 2) % minuteMs),
    () => this.housekeeping(clock.now()),
  );

  constructor(
    private everyMs: number,
    private readonly samples: SampleStore,
    private readonly pruned: readonly { prune(now: number, end: number): boolean | void }[],
  ) {}

  /** Samples these clusters now, and then each at its own offset in every interval. */
  add(clusters: readonly Sampled[]): void {
    const now = clock.now();
    // The first cluster gets the multiples of the interval, which are also the points of its charts.
    const start = this.entries.size === 0 ? 0 : (now % this.everyMs) / this.everyMs;
    clusters.forEach((cluster, index) => {
      const sampledTo = new Map<string, number>();
      let isFirst = true;
      // A slow round skips the rounds that it overlaps.
      const pause = () => (isFirst ? null : this.schedule(entry));
      const work = () => {
        isFirst = false;
        return this.sample(cluster, entry, sampledTo);
      };
      const delayMs = Math.floor(index / firstGroup) * turnMs;
      const phase = (start + index / clusters.length) % 1;
      const entry: Entry = {
        loop: every('sampling', pause, work),
        phase,
        due: now + delayMs,
        last: null,
        writeRates: new Map(),
      };
      entry.loop.runIn(delayMs);
      this.entries.set(cluster.id, entry);
    });
  }

  remove(id: string): void {
    this.entries.get(id)?.loop.stop();
    this.entries.delete(id);
  }

  setInterval(everyMs: number): void {
    if (everyMs === this.everyMs) return;
    this.everyMs = everyMs;
    // Rounds that are running or nearly due schedule their successors themselves.
    for (const entry of this.entries.values())
      if (entry.due > clock.now() + turnMs) entry.loop.runIn(this.schedule(entry));
  }

  stop(): void {
    for (const id of this.entries.keys()) this.remove(id);
    this.housekeeper.stop();
  }

  /** Sets the time of the next round, and returns the delay until then. */
  private schedule(entry: Entry): number {
    const now = clock.now();
    const offsetMs = Math.floor(Math.round(entry.phase * this.everyMs) / turnMs) * turnMs;
    // A timer may fire a moment early, which must not repeat its round.
    const after = entry.due > now && entry.due - now < turnMs ? entry.due : now;
    entry.due = (Math.floor((after - offsetMs) / this.everyMs) + 1) * this.everyMs + offsetMs;
    return entry.due - now;
  }

  /** `sampledTo` has the time of the reading in each member's last sample. */
  private async sample(cluster: Sampled, entry: Entry, sampledTo: Map<string, number>): Promise<void> {
    const { id, prober, trailOf, timeRequests, precedesSetUp, stallOf, onRound } = cluster;
    const { due, last, writeRates } = entry;
    entry.last = due;
    // The second round may follow the first at once, and must not repeat its readings.
    const readings = await prober.refresh(Math.min(this.everyMs, Math.abs(due - (last ?? Infinity))) / 2);
    if (this.entries.get(id) !== entry) return;
    const timed = await timeRequests?.(readings, { at: due, everyMs: this.everyMs });
    if (this.entries.get(id) !== entry) return;
    // If the first round lasts into the next interval, it is dated there. Otherwise the charts would begin with a gap.
    const at = last === null ? Math.max(due, clock.now() - (clock.now() % this.everyMs)) : due;
    // While no member answers, the console's own network may be down, so the latency probe's results are left out.
    const isSilent = readings.values().every(({ silence }) => silence !== undefined);
    const rows = [...readings].flatMap(([member, reading]) => {
      if (reading.inconclusive !== undefined) return [];
      const trail = trailOf(member);
      const since = sampledTo.get(member) ?? 0;
      const rate = writeRates.getOrInsertComputed(member, () => new WriteRate());
      const writes = rate.next(reading, this.everyMs);
      const sample = sampleOf(reading, trail, since, { ...(!isSilent && timed?.get(member)), ...writes });
      // The trail may have dropped the last sample's reading, so that an interval starts before it.
      const start = trail.findLast((one) => one.at <= since)?.at ?? trail[0]?.at ?? since;
      if (sample !== null && precedesSetUp !== undefined)
        withoutSetUp(sample, { isBefore: precedesSetUp(reading.at), follows: precedesSetUp(start) });
      sampledTo.set(member, reading.at);
      const stallMs = stallOf?.(member, reading);
      if (stallMs !== undefined) return [{ at, member, sample: { ...sample, stallMs } }];
      return sample === null ? [] : [{ at, member, sample }];
    });
    this.samples.addLater(id, rows);
    onRound?.(at, readings);
  }

  private async housekeeping(now: number): Promise<void> {
    const { samples } = this;
    const safeNow = retentionNow();
    const end = retentionEnd();
    const steps = [
      () => samples.prune(safeNow, end),
      // The newest samples of a minute may wait for a hanging member, and then for their transaction.
      () => samples.rollUp(now - minuteMs / 3),
      () => samples.coarsen(safeNow),
      ...this.pruned.map((store) => () => store.prune(safeNow, end)),
    ];
    for (const step of steps) await writeInSteps(samples.db, step);
  }
}

/** When a cluster is removed, its queued samples are flushed, because its id may next be given to another ensemble. */
const rounds = perCluster(
  'sampledAt',
  (_cluster: ClusterSettings) => ({ db: metricsDatabase(), at: null as number | null }),
  ({ db }) => flushWrites(db),
);

/** Returns when a cluster's last round ended, even if no member answered, or null before the first. */
export const sampledAt = (cluster: string): number | null => rounds.made(cluster)?.at ?? null;

const cursors = perCluster('probeCursors', (cluster: ClusterSettings) =>
  [...memberProbes(cluster)].map(([member, probe]) => [member, new ProbeCursor(probe)] as const),
);

const stallCursors = perCluster(
  'stallCursors',
  ({ members }: ClusterSettings) =>
    new Map(members.map(memberName).map((name) => [name, new StallCursor(name, clock.now())])),
);

const sampled = (cluster: ClusterSettings): Sampled => ({
  id: cluster.id,
  // The prober is created lazily. It reads stored rows, and those of an earlier cluster with this id must be moved first.
  prober: {
    refresh(ageMaxMs) {
      impactMonitor(cluster);
      earlySampler(cluster).allow();
      return clusterProber(cluster).refresh(ageMaxMs);
    },
  },
  trailOf: (member) => ensembleHistoryOf(cluster).trailOf(member).list(),
  async timeRequests(readings, turn) {
    await clusterProbe(cluster).run(readings, {
      ...turn,
      onOverdue: () => impactMonitor(cluster).pollFaster(),
      onLost: (member, what) => impactMonitor.made(cluster.id)?.noteLoss(member, what),
    });
    const mode = probeModeOf(cluster);
    const probed = mode === 'off' ? [] : cursors(cluster);
    return new Map(
      probed.map(([member, cursor]) => [member, cursor.next(turn.at - 2 * turn.everyMs, mode === 'writes')]),
    );
  },
  precedesSetUp: (at) => clusterProbe(cluster).precedesSetUp(at),
  stallOf: (member, reading) =>
    stallCursors(cluster).get(member)?.next(impactRecordOf(cluster).episodes, reading),
  onRound(at, readings) {
    rounds(cluster).at = clock.now();
    keepKeys(cluster, at, readings);
  },
});

const runningSampler = singleton('sampler', () => {
  processFigures();
  overload();
  const { settings, log } = consoleHost();
  const db = metricsDatabase();
  const sampler = new Sampler(settings.sampleEveryMs, new SampleStore(db), [
    new EventStore(db),
    new TermStore(db),
    new FolderStore(db),
    new KeyStore(db),
  ]);
  const members = settings.clusters.flatMap((cluster) => cluster.members);
  log.info(
    { event: 'sampling', everyMs: settings.sampleEveryMs, members: members.length },
    'metrics are sampled',
  );
  sampler.add(settings.clusters.map(sampled));
  onSettingsChange(({ added, removed }) => {
    for (const { id } of removed) sampler.remove(id);
    sampler.setInterval(consoleHost().settings.sampleEveryMs);
    sampler.add(added.map(sampled));
  });
  onStop('work', () => sampler.stop());
  return sampler;
});

/** Starts sampling all clusters, and follows changes of the settings. A second call does nothing. */
export function startSampler(): void {
  runningSampler();
}
