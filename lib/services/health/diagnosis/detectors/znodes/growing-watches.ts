import type { ProblemOf } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { observed, sourceOf } from '@/lib/services/core/probes/quorum/observations';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { evidenceOf } from '../../evidence/evidence';

/** Finds a member whose watches only grow, without more clients or more znodes to explain it. Pure. */

/** A client that starts sets its watches in less time. One that fills a large cache may take minutes. */
const noteAfterMs = 40_000;
const warnAfterMs = 3 * minuteMs;
const gainMin = 1_000;
const gainShare = 0.1;
/** The watches of other clients fire and are set again, so the count may dip by this share. */
const dipShare = 0.01;
/** Each part of the time must have at least this share of an even growth. */
const parts = 4;
const evenShare = 0.25;
/** A cache watches the value and the children of each znode. */
const watchesPerZnode = 2;

type Counted = ProbeReading & { readonly watches: number };

/** Returns the readings since the count was last at its lowest, without a real decrease or a gap since. */
function risingRun(readings: readonly ProbeReading[]): readonly Counted[] {
  let lowest = readings.length - 1;
  for (let index = lowest; index >= 0; index -= 1) {
    const { watches } = readings[index]!;
    if (watches === null) break;
    const least = readings[lowest]!.watches!;
    if (watches > least * (1 + dipShare)) break;
    if (watches < least) lowest = index;
  }
  const run = readings.slice(lowest) as Counted[];
  if (run.length < 2) return [];
  // Skip the time in which the count only fluctuated.
  const calm = run[0]!.watches + (run.at(-1)!.watches - run[0]!.watches) * 0.02;
  return run.slice(run.findLastIndex(({ watches }) => watches <= calm));
}

function growsThroughout(run: readonly Counted[], figure: 'watches' | 'connections' | 'znodes'): boolean {
  const slope = (from: Counted, to: Counted) => ((to[figure] ?? 0) - (from[figure] ?? 0)) / (to.at - from.at);
  const edge = (part: number) => run[Math.round(((run.length - 1) * part) / parts)]!;
  const least = Math.max(0, slope(edge(0), edge(parts)) * evenShare);
  return Array.from({ length: parts }, (_, part) => slope(edge(part), edge(part + 1))).every(
    (one) => one > least,
  );
}

/** On old releases, the console sets thousands of watches over minutes. */
const ofClients = (reading: ProbeReading): ProbeReading =>
  reading.watches === null
    ? reading
    : { ...reading, watches: Math.max(0, reading.watches - (reading.ownWatches ?? 0)) };

function growingAt({ name: member, readings }: MemberTrail): ProblemOf<'growingWatches'>[] {
  if ((readings.at(-1)?.watches ?? 0) < gainMin) return [];
  const run = risingRun(readings.some(({ ownWatches }) => ownWatches) ? readings.map(ofClients) : readings);
  if (run.length <= parts) return [];
  const first = run[0]!;
  const last = run.at(-1)!;
  const newZnodes = growsThroughout(run, 'znodes') ? (last.znodes ?? 0) - (first.znodes ?? 0) : 0;
  const unexplained = last.watches - first.watches - newZnodes * watchesPerZnode;
  if (last.at - first.at < noteAfterMs || unexplained < Math.max(gainMin, first.watches * gainShare))
    return [];
  // Clients that keep arriving bring their own watches.
  if (!growsThroughout(run, 'watches') || growsThroughout(run, 'connections')) return [];
  const values = { what: 'watches', from: first.watches, to: last.watches };
  return [
    {
      kind: 'growingWatches',
      tone: last.at - first.at >= warnAfterMs ? 'warn' : 'note',
      member,
      since: first.at,
      value: last.watches,
      against: first.watches,
      isCertain: true,
      evidence: evidenceOf([observed('grew', member, sourceOf(last), last.at, values)]),
    },
  ];
}

export const growingWatches = (trails: readonly MemberTrail[]): ProblemOf<'growingWatches'>[] =>
  trails.flatMap(growingAt);
