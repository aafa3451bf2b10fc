import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import { purposes, type Purpose } from '@/lib/api/console';
import { clock } from '@/lib/config/clock';
import { singleton } from '@/lib/config/singleton';

/**
 * Counts the console's requests to each cluster by purpose: session requests, four-letter words and AdminServer
 * commands. An AsyncLocalStorage carries the purpose to the code that sends them.
 */

const windowSeconds = 60;

/** A count since the start, and the rate over the last minute. */
class Rate {
  total = 0;
  private readonly seconds = new Uint32Array(windowSeconds);
  private second = 0;

  add(now: number): void {
    this.total += 1;
    this.advance(now);
    const at = this.second % windowSeconds;
    this.seconds[at] = this.seconds[at]! + 1;
  }

  perSecond(now: number): number {
    this.advance(now);
    return this.seconds.reduce((sum, count) => sum + count, 0) / windowSeconds;
  }

  private advance(now: number): void {
    const second = Math.floor(now / 1000);
    const from = Math.max(this.second + 1, second - windowSeconds + 1);
    for (let at = from; at <= second; at += 1) this.seconds[at % windowSeconds] = 0;
    this.second = Math.max(this.second, second);
  }
}

/** Upper bounds in seconds. */
export const probeBuckets = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5] as const;

/** Cumulative counts for the bounds in `probeBuckets`, and the total count. */
export interface Durations {
  readonly counts: number[];
  count: number;
  sumSeconds: number;
}

/** This process's counters. Labels are configured names and constants, so their number is bounded. */
export class Meter {
  private readonly requests = new Map<string, Map<Purpose, Rate>>();
  private readonly probed = new Map<string, Map<string, Durations>>();
  private readonly jobs = new Map<string, { done: number; failed: number }>();

  constructor(private readonly now: () => number = clock.now) {}

  request(cluster: string, purpose: Purpose): void {
    this.ratesOf(cluster).get(purpose)!.add(this.now());
  }

  /** Includes purposes without any requests. */
  requestsOf(cluster: string): { purpose: Purpose; total: number; perSecond: number }[] {
    const now = this.now();
    return [...this.ratesOf(cluster)].map(([purpose, rate]) => ({
      purpose,
      total: rate.total,
      perSecond: rate.perSecond(now),
    }));
  }

  private ratesOf(cluster: string): Map<Purpose, Rate> {
    return this.requests.getOrInsertComputed(
      cluster,
      () => new Map(purposes.map((purpose) => [purpose, new Rate()])),
    );
  }

  probe(cluster: string, member: string, seconds: number): void {
    const members = this.probed.getOrInsert(cluster, new Map());
    const durations = members.getOrInsertComputed(member, () => ({
      counts: probeBuckets.map(() => 0),
      count: 0,
      sumSeconds: 0,
    }));
    probeBuckets.forEach((bound, index) => {
      if (seconds <= bound) durations.counts[index]! += 1;
    });
    durations.count += 1;
    durations.sumSeconds += seconds;
  }

  probesOf(cluster: string): ReadonlyMap<string, Durations> {
    return this.probed.get(cluster) ?? new Map<string, Durations>();
  }

  jobItems(cluster: string, done: number, failed: number): void {
    const before = this.jobItemsOf(cluster);
    this.jobs.set(cluster, { done: before.done + done, failed: before.failed + failed });
  }

  jobItemsOf(cluster: string): { readonly done: number; readonly failed: number } {
    return this.jobs.get(cluster) ?? { done: 0, failed: 0 };
  }
}

export const meter = singleton<Meter>('meter', () => new Meter());

interface Work {
  readonly cluster: string;
  readonly purpose: Purpose;
}

const current = singleton('purpose', () => new AsyncLocalStorage<Work>());

/** Runs work and counts all of its requests to members under this purpose, including background ones. */
export function asPurpose<T>(cluster: string, purpose: Purpose, work: () => T): T {
  return current().run({ cluster, purpose }, work);
}

export function countRequest(cluster: string): void {
  meter().request(cluster, current().getStore()?.purpose ?? 'browse');
}

/** Counts a four-letter word or AdminServer command. Does nothing outside `asPurpose`, as in a test. */
export function countWord(): void {
  const work = current().getStore();
  if (work !== undefined) meter().request(work.cluster, work.purpose);
}

const resources: Readonly<Record<string, Purpose>> = {
  jobs: 'job',
  export: 'job',
  exports: 'job',
  backups: 'job',
  searches: 'search',
  sizes: 'search',
  'acl-scans': 'search',
  comparisons: 'search',
  'lock-scans': 'search',
  'lock-list': 'holds',
  locks: 'holds',
  sessions: 'holds',
  watches: 'holds',
  watchers: 'holds',
  commands: 'command',
  events: 'live',
};

/** Derives the purpose from the resource below `/api/clusters/[cluster]`, with `edit` or `browse` as the default. */
export function purposeOf(pathname: string, mutates: boolean): Purpose {
  const resource = /\/api\/clusters\/[^/]+\/([^/]+)/.exec(pathname)?.[1] ?? '';
  return resources[resource] ?? (mutates ? 'edit' : 'browse');
}
