import { performance } from 'node:perf_hooks';
import { Stopwatch } from '../meter/lateness';

/** Splits the time of a request into the console's own delay, the network's round trip and the member's time. */

/** The stopwatch does not notice shorter stalls of the event loop. */
const unnoticedMs = 30;
/** After an event loop stall this long, a reply's arrival time is unknown, so only a much slower request has a result. */
const spoilingMs = 50;

export interface Elapsed {
  readonly totalMs: number;
  /** How long the event loop was blocked, or the process was paused, just before the reply was read. */
  readonly stalledMs: number;
  /** How long the event loop was working. */
  readonly activeMs: number;
}

/** Times one request. It must be stopped. */
export class RequestTimer {
  private readonly stopwatch = new Stopwatch();
  private readonly loop = performance.eventLoopUtilization();
  private readonly startedAt = performance.now();

  read(): Elapsed {
    return {
      totalMs: performance.now() - this.startedAt,
      stalledMs: this.stopwatch.recentLateMs,
      activeMs: performance.eventLoopUtilization(this.loop).active,
    };
  }

  stop(): void {
    this.stopwatch.stop();
  }
}

/**
 * Returns the member's time, or null if the console's stall hides it. In doubt, a delay counts as the console's. So a busy
 * console can report up to `unnoticedMs` too little.
 */
export function memberMs({ totalMs, stalledMs, activeMs }: Elapsed, networkMs: number): number | null {
  if (stalledMs >= spoilingMs && stalledMs > totalMs / 2) return null;
  const ownMs = Math.max(stalledMs, Math.min(activeMs, stalledMs + unnoticedMs));
  return Math.max(0, totalMs - ownMs - networkMs);
}

/**
 * The round trip is estimated from this many samples. That is fewer than a latency problem needs, so a network that
 * becomes slower is not reported as a slow member.
 */
const samplesCompared = 2;
/** Pages show a shorter time as 0. */
const shownFromMs = 0.05;
/** If a request took less than this in total, about 0 ms is correct whatever the network's share was. */
const negligibleMs = 1;
const leap = { factor: 1.5, ms: 30 };

/**
 * Estimates the round trip as the quickest exchange of the last samples. These include `srvr`, which does not wait in
 * the member's request queue, so a member that is slow for every request is not taken for a distant one.
 */
export class RoundTrip {
  private quickest: number[] = [];

  private wordMs: number | null = null;

  /** Counted from the opening of the session. */
  private samples = 0;

  /** `wordMs` is the time of this sample's `srvr`. If it has jumped, the network has changed, so older samples are dropped. */
  beginSample(wordMs: number | null): void {
    const hasLeapt = wordMs !== null && this.wordMs !== null && wordMs > this.wordMs * leap.factor + leap.ms;
    this.wordMs = wordMs;
    this.samples += 1;
    this.quickest = [...(hasLeapt ? [] : this.quickest.slice(1 - samplesCompared)), wordMs ?? Infinity];
  }

  /** Call this in the sample that opens a session. */
  beginSession(): void {
    this.samples = 1;
  }

  add(ms: number): void {
    this.quickest.push(Math.min(ms, this.quickest.pop() ?? Infinity));
  }

  /** Whether a request's `ms` is zero only because a session's first samples overestimate the network. */
  hides(ms: number, totalMs: number): boolean {
    return this.samples <= samplesCompared && ms < shownFromMs && totalMs >= negligibleMs;
  }

  get ms(): number | null {
    const least = Math.min(...this.quickest);
    return least === Infinity ? null : least;
  }
}
