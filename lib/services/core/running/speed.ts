import 'server-only';
import { performance } from 'node:perf_hooks';
import type { WorkSpeed } from '@/lib/api/speed';
import { singleton } from '@/lib/config/singleton';
import { loadMonitorOf } from '../clusters/load-monitor';
import { pacesOf } from '../clusters/paces';

/** Derives the speed of long work from its count. It takes a sample when somebody looks, so the work pays nothing. */

/** The time left follows a longer average, because the pace falls at once and recovers over seconds. */
const windowMs = { least: 1_000, rate: 3_000, left: 20_000 };
/** The top levels of a tree take a round trip for each few znodes, and say nothing about the rest. */
const forecastCountMin = 100;
const sampleEveryMs = 250;
/** Something limits the work if it takes at least this share of the time. */
const limitingShare = 0.25;
/** The console also serves other requests, and short bursts cost it more time for each znode. */
const consoleShare = { usual: 0.5, shortened: 0.8 };

export interface WorkProgress {
  readonly done: number;
  readonly total: number | null;
  /** The ids of the clusters whose members the work uses. */
  readonly clusters: readonly string[];
}

interface Sample {
  readonly atMs: number;
  readonly done: number;
  /** The time spent at the rate limit, waiting for replies, and working. */
  readonly heldMs: number;
  readonly waitedMs: number;
  readonly activeMs: number;
}

const samplesByWork = singleton('speedSamples', () => new WeakMap<object, Sample[]>());

function sampleOf({ done, clusters }: WorkProgress): Sample {
  let heldMs = 0;
  let waitedMs = 0;
  for (const id of new Set(clusters)) {
    const paces = pacesOf.made(id);
    heldMs += (paces?.scans.heldMs ?? 0) + (paces?.writes.heldMs ?? 0);
    waitedMs += loadMonitorOf.made(id)?.waitedMs ?? 0;
  }
  const activeMs = performance.eventLoopUtilization().active;
  return { atMs: performance.now(), done, heldMs, waitedMs, activeMs };
}

function limitBetween(from: Sample, to: Sample, clusters: readonly string[]): WorkSpeed['limitedBy'] {
  const shareOf = (part: keyof Sample): number => (to[part] - from[part]) / (to.atMs - from.atMs);
  const held = shareOf('heldMs');
  const waited = shareOf('waitedMs');
  const active = shareOf('activeMs');
  const monitors = clusters.flatMap((id) => loadMonitorOf.made(id) ?? []);
  const reasons = monitors.map(({ pace }) => pace.reason);
  if (reasons.includes('overload')) return 'overload';
  if (held >= limitingShare) return reasons.includes('clients') ? 'clients' : null;
  const isShortened = monitors.some((monitor) => monitor.isShortened);
  if (active > waited && active >= consoleShare[isShortened ? 'shortened' : 'usual']) return 'console';
  if (isShortened && Math.max(waited, active) >= limitingShare) return 'clients';
  return waited >= limitingShare ? 'members' : null;
}

/** Slow work pauses for seconds between two transactions, so a window reaches back at least to the last advance. */
function windowOf(samples: readonly Sample[], now: Sample, ms: number): Sample[] {
  const first = samples.findLastIndex(({ atMs, done }) => now.atMs - atMs >= ms && done < now.done);
  return samples.slice(Math.max(0, first));
}

const rateBetween = (from: Sample, to: Sample): number =>
  ((to.done - from.done) * 1_000) / (to.atMs - from.atMs);

/** `work` identifies one stretch of work with one count. Returns undefined until that has been watched long enough. */
export function speedOf(work: object, progress: WorkProgress): WorkSpeed | undefined {
  const now = sampleOf(progress);
  const earlier = (samplesByWork().get(work) ?? []).filter(({ done }) => done <= now.done);
  const samples = windowOf(earlier, now, windowMs.left);
  const last = samples.at(-1);
  if (last === undefined || (now.atMs - last.atMs >= sampleEveryMs && now.done > last.done))
    samples.push(now);
  samplesByWork().set(work, samples);
  const from = windowOf(samples, now, windowMs.rate)[0]!;
  if (now.atMs - from.atMs < windowMs.least) return undefined;
  const average = rateBetween(samples[0]!, now);
  const left = progress.total === null ? -1 : progress.total - now.done;
  return {
    perSecond: Math.round(rateBetween(from, now) * 10) / 10,
    // Work that has passed its expected total has no known end.
    secondsLeft:
      left >= 0 && now.done - samples[0]!.done >= forecastCountMin ? Math.ceil(left / average) : null,
    limitedBy: limitBetween(from, now, progress.clusters),
  };
}
