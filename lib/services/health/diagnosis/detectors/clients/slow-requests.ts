import type { ProblemOf } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { median } from '@/lib/base/median';
import { lengthOf, openEpisode } from '@/lib/services/core/probes/impact/episodes';
import {
  meanBetween,
  slowKinds,
  slowMs,
  type Timed,
  verySlowMs,
  wordsMs,
} from '@/lib/services/core/probes/impact/slow-signs';
import { waitedMs } from '@/lib/services/core/latency/measurements';
import { averagesOf } from '@/lib/services/core/probes/readings/intervals';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { observed, sourceOf, type Observation } from '@/lib/services/core/probes/quorum/observations';
import { withReasoning, type Hypothesis } from '../../evidence/candidates';
import { evidenceOf } from '../../evidence/evidence';
import type { Facts, ProblemDetector } from '../../facts/facts';
import { isHostBusy, lateAnswers, type LateAnswerKind, unevenAnswers } from './late-answers';
import { slowSyncs, slowWriteProbes, type ProbeSeries } from '../../analysis/slow-probes';

/** Reports the slow disks, writes and reads of the impact record, and slow writes also from the latency probe. Pure. */

type Kind = 'slowDisk' | 'slowWrites' | 'slowReads';

/** A member is the cause if it is this many times slower than the others. */
const slowFactor = 3;
/** The evidence has the mean of this time. */
const meanOverMs = 2 * minuteMs;
/** The number of four-letter words whose times are compared. */
const wordsCompared = 6;
const syncs = { compared: 8, slowMin: 3 };
/** The members may share the console's busy host, where the pings of idle sessions are slow as well. */
const busyPerSecondMin = 0.5;

/** On a busy host, each process that a probe passes through may have to wait for a CPU. */
const busyProbeMs = { write: 250, sync: 150 };

interface Slowness {
  readonly member: string;
  readonly since: number;
  readonly value: number;
  readonly seen: Observation | null;
}

function slownessOf({ name: member, readings }: MemberTrail, what: Timed, facts: Facts): Slowness | null {
  const slow = openEpisode(facts.impact.episodes, slowKinds[what], member);
  if (slow === undefined) return null;
  const isRare = (slow.count! * 1_000) / lengthOf(slow) < busyPerSecondMin;
  if (isRare && slow.sign !== 'severe' && isHostBusy(facts)) return null;
  const last = readings.findLast(
    ({ readCount, updateCount, fsyncCount }) => (readCount ?? updateCount ?? fsyncCount) !== null,
  );
  const first = readings.find(({ at }) => at >= Math.max(slow.from, slow.to - meanOverMs));
  const mean = first && last ? meanBetween(first, last, what) : null;
  const values = mean && { what, count: mean.requests, ms: Math.round(mean.ms) };
  const seen = values && observed('meanTime', member, sourceOf(last!), last!.at, values);
  return { member, since: slow.from, value: slow.value!, seen };
}

function problemOf(kind: Kind, { seen, ...found }: Slowness, against: number | null): ProblemOf<Kind> {
  const tone = found.value >= verySlowMs ? 'danger' : 'warn';
  return { kind, tone, ...found, against, isCertain: true, evidence: evidenceOf([seen]) };
}

/** Finds members whose log writes stay above the threshold, and take far longer than the others'. */
const slowDisks: ProblemDetector<Kind> = (facts) =>
  facts.trails.flatMap((trail) => {
    const found = slownessOf(trail, 'fsync', facts);
    if (found === null) return [];
    const others = median(
      facts.trails.flatMap(({ name, readings }) =>
        name === trail.name ? [] : (averagesOf(readings, 'fsyncSumMs', 'fsyncCount').at(-1)?.value ?? []),
      ),
    );
    return others !== null && found.value < others * slowFactor ? [] : [problemOf('slowDisk', found, others)];
  });

function slowestMember(kind: Kind, what: Timed, facts: Facts): ProblemOf<Kind>[] {
  const [top] = facts.trails
    .flatMap((trail) => slownessOf(trail, what, facts) ?? [])
    .sort((left, right) => right.value - left.value);
  return top === undefined ? [] : [problemOf(kind, top, null)];
}

/** Whether the member's own count shows that its latest writes were quick. */
function hasQuickWrites({ readings }: MemberTrail): boolean {
  const last = averagesOf(readings.slice(-2), 'updateSumMs', 'updateCount').at(-1);
  return last !== undefined && last.value < slowMs;
}

/** How much the times of the last four-letter words vary. A distance adds the same time to each. */
function jitterMs({ readings }: MemberTrail): number {
  const times = readings.slice(-wordsCompared).map(wordsMs);
  return (median(times) ?? 0) - Math.min(...times);
}

/** If several members are slow, the problem is the ensemble's. Otherwise each new slowest member would send an alert. */
const ofEnsemble = (problem: ProblemOf<Kind>, isShared: boolean): ProblemOf<Kind> =>
  isShared ? { ...problem, member: null } : problem;

function countedWrites(facts: Facts): ProblemOf<Kind>[] {
  const count = facts.trails.filter((trail) => slownessOf(trail, 'update', facts) !== null).length;
  return count === 0
    ? []
    : slowestMember('slowWrites', 'update', facts).map((one) => ofEnsemble(one, count > 1));
}

/** A sync waits by chance, so one member's slow syncs are its own only if they are many, or other writes are known to be quick. */
function onlySlowMember(judged: readonly ProbeSeries[], limitMs: number, { trails }: Facts): string | null {
  const countFrom = (leastMs: number, { measurements }: ProbeSeries): number =>
    measurements.slice(-syncs.compared).filter(({ ms }) => ms >= leastMs).length;
  const [slow, ...more] = judged.filter((one) => countFrom(limitMs, one) > 0);
  if (slow === undefined || more.length > 0) return null;
  // The syncs of a leader may not wait at all.
  const isQuickFollower = (one: ProbeSeries) =>
    one.measurements.length >= syncs.compared &&
    countFrom(waitedMs, one) === 0 &&
    trails.some(({ name, readings }) => name === one.member && readings.at(-1)?.role === 'follower');
  const isOutlier = countFrom(limitMs, slow) >= syncs.slowMin && judged.some(isQuickFollower);
  return isOutlier || trails.some(hasQuickWrites) ? slow.member : null;
}

function probedWrites(facts: Facts): ProblemOf<Kind>[] {
  const trailOf = ({ member }: ProbeSeries) => facts.trails.find(({ name }) => name === member)!;
  // Observers are far away by design.
  const judged = facts.probes.filter(
    (one) => trailOf(one).readings.at(-1)?.role !== 'observer' && !hasQuickWrites(trailOf(one)),
  );
  if (judged.length === 0) return [];
  const { kind } = judged[0]!;
  const limitMs = isHostBusy(facts)
    ? Math.max(busyProbeMs[kind], ...judged.map(trailOf).map(jitterMs))
    : slowMs;
  const all = judged.flatMap(({ measurements }) => measurements);
  const alone = kind === 'sync' ? onlySlowMember(judged, limitMs, facts) : null;
  const found =
    kind === 'sync'
      ? [{ member: alone ?? judged[0]!.member, slow: slowSyncs(all, limitMs) }]
      : judged.map(({ member, measurements }) => ({ member, slow: slowWriteProbes(measurements, limitMs) }));
  const slow = found.flatMap(({ member, slow: one }) => (one === null ? [] : { member, ...one }));
  // A probe that arrives behind a client's write waits for both, so the quickest member is nearest to the truth.
  const [least] = slow.sort((left, right) => left.value - right.value);
  if (least === undefined) return [];
  const { member, value, count } = least;
  const isShared = alone === null && (kind === 'sync' ? facts.trails : slow).length > 1;
  const at = Math.max(...all.map(({ to }) => to));
  const seen = observed('probeLatency', null, 'console', at, { what: kind, count, ms: Math.round(value) });
  const since = Math.min(...slow.map((one) => one.since));
  const problem = problemOf('slowWrites', { member, since, value, seen }, null);
  return [
    ofEnsemble({ ...problem, words: { timed: kind, ...(alone !== null && { why: 'member' }) } }, isShared),
  ];
}

/** If most disks are slow, none stands out, and yet every write waits for one of them. A lack of CPU also delays `srvr`. */
function withSharedCause(problem: ProblemOf<Kind>, facts: Facts, isPrompt: boolean): ProblemOf<Kind> {
  const disks = facts.trails.flatMap((trail) => slownessOf(trail, 'fsync', facts) ?? []);
  const isStorage = disks.length * 2 > facts.trails.length;
  const uneven = facts.trails.flatMap((trail) =>
    (problem.member ?? trail.name) === trail.name ? (unevenAnswers(trail) ?? []) : [],
  );
  // Waiting for a CPU lengthens log writes too, but not by seconds in a process that answers promptly.
  const isProven = isStorage && isPrompt && disks.every(({ value }) => value >= verySlowMs);
  const fsyncs = disks.map(({ seen }) => seen);
  const hypotheses: Hypothesis[] = [
    { cause: 'slowStorage', proof: isProven ? fsyncs : [] },
    ...(facts.availability.quorum.mode === 'standalone' ? [] : [{ cause: 'peerLink' } as const]),
    { cause: 'cpuStarved' },
  ];
  const { candidates, evidence = [] } = withReasoning(
    problem,
    [...fsyncs, ...uneven],
    hypotheses,
    facts.logs,
  );
  const words = { ...problem.words, ...(uneven.length > 0 && !isProven && { why: 'cpu' }) };
  return { ...problem, words, candidates, evidence: [...problem.evidence!, ...evidence] };
}

/** Slow writes and reads are reported only if no single member explains them. */
export const slowness: ProblemDetector<Kind | LateAnswerKind> = (facts) => {
  const late = lateAnswers(facts);
  // A pause of the process also counts towards the time of its log writes.
  const disks = slowDisks(facts).map((disk) => ({
    ...disk,
    isCertain: !late.some(({ kind, member }) => kind === 'hangs' && member === disk.member),
  }));
  // The distance to a single member may be the console's, and then it explains nothing.
  const isOneMember = late.some(
    ({ kind, against }) => kind === 'hangs' || (kind === 'slowNetwork' && against !== null),
  );
  if (disks.length > 0 || isOneMember) return [...late, ...disks];
  const counted = countedWrites(facts);
  const writes = counted.length > 0 ? counted : probedWrites(facts);
  const isEverywhere = counted.some(({ member }) => member === null);
  return [
    // The members' own counters show that it is not the console.
    ...late.filter(({ kind }) => kind !== 'slowConsole' || counted.length === 0),
    ...writes.map((one) => withSharedCause(one, facts, late.length === 0)),
    ...(isEverywhere ? [] : slowestMember('slowReads', 'read', facts)),
  ];
};
