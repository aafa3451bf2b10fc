import { minuteMs } from '@/lib/base/duration';
import type { LoadPeriod } from './periods';

/** Follows the clients' request rate, and decides when a period ends. Pure. */

/** A member's count of requests, and the console's count of those that it sent there. */
export interface RequestCount {
  readonly member: string;
  readonly at: number;
  readonly received: number;
  readonly own: number;
}

/** The requests between two rounds of probes. */
export interface RequestInterval {
  readonly at: number;
  /** Whether any member reported a count. */
  readonly isKnown: boolean;
  /** Without the console's. It can be slightly negative, because the two counts are not taken at the same instant. */
  readonly requests: number;
  readonly own: number;
  readonly isBusy: boolean;
}

/** A spike exceeds the recent level by this factor, plus this many requests per second. */
const spike = { factor: 1.5, perSecond: 10 };
const levelOverMs = 5 * minuteMs;

export class RequestLevel {
  private readonly last = new Map<string, RequestCount & { readonly perSecond: number }>();
  private level: number | null = null;
  private at = 0;

  advance(at: number, counts: readonly RequestCount[]): RequestInterval {
    const step = { at, isKnown: false, requests: 0, own: 0, isBusy: false };
    let perSecond = 0;
    for (const count of counts) {
      const was = this.last.get(count.member);
      if (was?.at === count.at) {
        perSecond += was.perSecond;
        continue;
      }
      let rate = 0;
      if (was !== undefined && count.at > was.at) {
        const own = Math.max(0, count.own - was.own);
        // An election, a restart or `srst` starts the member's count again.
        const isReset = count.received < was.received;
        const requests = isReset ? Math.max(0, count.received - own) : count.received - was.received - own;
        rate = (requests * 1_000) / (count.at - was.at);
        step.isKnown = true;
        step.requests += requests;
        step.own += own;
      }
      perSecond += rate;
      this.last.set(count.member, { ...count, perSecond: rate });
    }
    if (!step.isKnown) return step;
    const level = this.level ?? perSecond;
    step.isBusy = perSecond > level * spike.factor + spike.perSecond;
    const weight = Math.min(1, Math.abs(at - this.at) / levelOverMs);
    this.level = level + (perSecond - level) * weight;
    this.at = at;
    return step;
  }
}

/** The least length of a period during a spike, and otherwise. */
export interface Waits {
  readonly busyMs: number;
  readonly restMs: number;
}

/** Fewer requests are not worth a reading, however long they took. */
const requestsMin = 100;

/** The period since the last reading. */
export class OpenPeriod {
  requests = 0;
  own = 0;
  isKnown = false;
  isBusy = false;
  calm: LoadPeriod['calm'];
  /** A user is waiting for it. */
  isWanted = false;
  private at: number;

  /** The period after a spike is short too, so that the end of the spike is exact. */
  constructor(
    readonly from: number,
    private readonly followsSpike: boolean,
  ) {
    this.at = from;
  }

  add(step: RequestInterval): void {
    if (step.isBusy && !this.isBusy && this.at > this.from)
      this.calm = { until: this.at, total: this.requests, own: this.own };
    this.requests = Math.max(0, this.requests + step.requests);
    this.own += step.own;
    this.isKnown ||= step.isKnown;
    this.isBusy ||= step.isBusy;
    this.at = step.at;
  }

  isDue({ busyMs, restMs }: Waits): boolean {
    const lengthMs = this.at - this.from;
    if (this.isBusy || this.followsSpike || this.isWanted) return lengthMs >= busyMs;
    return lengthMs >= restMs && this.requests >= requestsMin;
  }
}

const wordsPerSecond = 0.15;
/** Enough to read three members every ten seconds for ten minutes. */
const wordsSavedMax = 90;

/** Limits the average number of four-letter words, also if spikes never end. */
export class WordBudget {
  private words = wordsSavedMax;
  private at: number | null = null;

  take(count: number, now: number): boolean {
    const earned = (Math.max(0, now - (this.at ?? now)) / 1_000) * wordsPerSecond;
    this.words = Math.min(wordsSavedMax, this.words + earned);
    this.at = now;
    if (this.words < count) return false;
    this.words -= count;
    return true;
  }
}
