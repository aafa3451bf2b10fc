import { spans } from '@/lib/api/measures';
import { minuteMs } from '@/lib/base/duration';
import { isSwitchBetween, type ProbeReading } from '../readings/reading';
import type { EpisodeLog } from './episodes';

/** Records a member's slow disk, writes, reads and four-letter words. A few slow requests prove nothing. Pure. */

/** Clients notice requests that take longer. */
export const slowMs = 100;
export const verySlowMs = 1_000;

export const slowKinds = { fsync: 'slowDisk', update: 'slowWrites', read: 'slowReads' } as const;
export type Timed = keyof typeof slowKinds;
const timed = Object.keys(slowKinds) as Timed[];

/** Shorter intervals are merged. Readings are more frequent during trouble, which must not confirm slowness sooner. */
const intervalMinMs = 4_000;
/** Slowness must last this many intervals, because a single stall can span two. Two long intervals are enough. */
const intervalsMin = 3;
const longIntervalMs = 30_000;
/** The number of slow requests that are needed per two minutes. Fewer are enough if each interval is very slow. */
const requestsMin = { slow: 15, verySlow: 5, withinMs: 2 * minuteMs };
/** Slowness has ended once it has been absent for longer than the recent gaps between its occurrences. */
const quietMs = { least: 10_000, more: 5_000, most: minuteMs };

/** Successive occurrences of one sign. */
class Run {
  intervals = 0;
  requests = 0;
  /** The most requests in one interval. They do not count, because one burst, as when a client starts, proves nothing. */
  burst = 0;
  verySlowInRow = 0;
  private ends: number[] = [];

  constructor(readonly from: number) {}

  get to(): number {
    return this.ends.at(-1)!;
  }

  add(from: number, to: number, ms: number, requests: number): void {
    this.ends = [...this.ends.slice(-intervalsMin), to];
    this.intervals += to - from >= longIntervalMs ? intervalsMin / 2 : 1;
    this.requests += requests;
    this.burst = Math.max(this.burst, requests);
    this.verySlowInRow = ms >= verySlowMs ? this.verySlowInRow + 1 : 0;
  }

  isOver(at: number): boolean {
    const longest = Math.max(0, ...this.ends.slice(1).map((end, index) => end - this.ends[index]!));
    return at - this.to > Math.min(quietMs.most, Math.max(quietMs.least, longest + quietMs.more));
  }

  get isSevere(): boolean {
    return this.verySlowInRow >= Math.min(intervalsMin, this.ends.length);
  }
}

/** Returns the mean and the number of a member's requests between two readings, or null if it counted none. */
export function meanBetween(before: ProbeReading, after: ProbeReading, what: Timed) {
  const { sum, count } = spans[what];
  const requests = (after[count] ?? NaN) - (before[count] ?? NaN);
  const sumMs = (after[sum] ?? NaN) - (before[sum] ?? NaN);
  return requests > 0 && sumMs >= 0 && !isSwitchBetween(before, after)
    ? { ms: sumMs / requests, requests }
    : null;
}

/** The time of a probe's four-letter words, without the console's own delay. */
export const wordsMs = ({ probeMs, lateMs = 0 }: ProbeReading): number => Math.max(0, probeMs - lateMs);

export class SlowSigns {
  private base: ProbeReading | null = null;
  private readonly runs = new Map<Timed | 'late', Run>();

  constructor(
    private readonly member: string,
    private readonly log: EpisodeLog,
  ) {}

  add(after: ProbeReading): void {
    const { base: before } = this;
    if (before !== null && Math.abs(after.at - before.at) < intervalMinMs) return;
    this.base = after;
    if (before === null) return;
    for (const what of timed) this.addMean(what, before, after);
    this.addWords(before, after);
  }

  forgetLate(): void {
    this.runs.delete('late');
    this.log.close('late', this.member);
  }

  private addMean(what: Timed, before: ProbeReading, after: ProbeReading): void {
    const { member, log, runs } = this;
    const kind = slowKinds[what];
    const mean = meanBetween(before, after, what);
    if (mean === null || mean.ms < slowMs) {
      const run = runs.get(what);
      if (run !== undefined && (mean !== null || run.isOver(after.at))) log.close(kind, member);
      if (run !== undefined && (mean !== null || after.at - run.to > requestsMin.withinMs)) runs.delete(what);
      return;
    }
    const run = runs.getOrInsertComputed(what, () => new Run(before.at));
    run.add(before.at, after.at, mean.ms, mean.requests);
    const { from, to, isSevere } = run;
    const count = run.requests - run.burst;
    const isMany = count >= requestsMin.slow * Math.max(1, (to - from) / requestsMin.withinMs);
    if (run.intervals < intervalsMin || !(isMany || (isSevere && count >= requestsMin.verySlow))) return;
    log.add({
      kind,
      member,
      from,
      to,
      value: mean.ms,
      count,
      sign: isSevere ? 'severe' : undefined,
      isOpen: true,
    });
  }

  /** Probes meet a recurring pause at different points, so quick answers in between do not end a run. */
  private addWords(before: ProbeReading, after: ProbeReading): void {
    const { member, log, runs } = this;
    const last = runs.get('late');
    const run = last !== undefined && after.at - last.to <= quietMs.most ? last : new Run(before.at);
    if (wordsMs(after) >= slowMs) {
      runs.set('late', run);
      run.add(after.at, after.at, wordsMs(after), 1);
      if (run.requests >= intervalsMin)
        log.add({ kind: 'late', member, from: run.from, to: run.to, isOpen: true });
    } else if (last?.isOver(after.at) === true) {
      log.close('late', member);
      if (run !== last) runs.delete('late');
    }
  }
}
