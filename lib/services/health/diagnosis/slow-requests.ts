import { spans } from '@/lib/api/measures';
import type { ProblemOf } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { median } from '@/lib/base/median';
import { averagesOf, growthOf, sustainedCondition } from '@/lib/services/core/probes/intervals';
import type { MemberTrail } from '@/lib/services/core/probes/not-serving';
import { observed, sourceOf, type Observation } from '@/lib/services/core/probes/observations';
import { withReasoning } from './candidates';
import { evidenceOf } from './evidence';
import type { Facts, ProblemDetector } from './facts';
import { isHostBusy, lateAnswers, type LateAnswerKind } from './late-answers';
import { slowSyncs, slowWriteProbes, type ProbeSeries } from './slow-probes';

/**
 * Finds slow disks, writes and reads from the members' own counters, and slow writes also from the latency probe. A few
 * slow requests prove nothing. Pure.
 */

type Kind = 'slowDisk' | 'slowWrites' | 'slowReads';

/** Clients notice writes and reads that take longer. */
const slowMs = 100;
const verySlowMs = 1_000;
/** A member is the cause if it is this many times slower than the others. */
const slowFactor = 3;
/** One stall can span two intervals, but not two long ones. */
const intervalsMin = 3;
const longIntervalMs = 30_000;
/** Requests are counted over this time. Fewer are enough if each interval is very slow. */
const countedMs = 2 * minuteMs;
const requestsMin = { slow: 15, verySlow: 5 };
/** The members may share the console's busy host, where the pings of idle sessions are slow as well. */
const busyPerSecondMin = 0.5;

/** On a busy host, each process that a probe passes through may have to wait for a CPU. */
const busyProbeMs = { write: 250, sync: 150 };

type Span = 'fsync' | 'update' | 'read';

interface Slowness {
  readonly member: string;
  readonly since: number;
  readonly value: number;
  readonly seen: Observation;
}

function slownessOf({ name: member, readings }: MemberTrail, what: Span, facts: Facts): Slowness | null {
  const { sum, count } = spans[what];
  const last = readings.at(-1);
  const averages = averagesOf(readings, sum, count);
  const found = sustainedCondition(averages, (value) => value >= slowMs, last?.at ?? 0);
  if (last === undefined || found === null) return null;
  const run = averages.filter(
    ({ from, to }, index) =>
      from >= found.since && (last.at - to <= countedMs || index >= averages.length - intervalsMin),
  );
  const longOnes = run.filter(({ from, to }) => to - from >= longIntervalMs);
  if (run.length < intervalsMin && longOnes.length < 2) return null;
  const counts = new Map(growthOf(readings, count).map(({ to, value }) => [to, value]));
  const requests = run.reduce((total, { to }) => total + counts.get(to)!, 0);
  // A burst of requests, as when a client starts, is one occasion.
  const spread = requests - Math.max(...run.map(({ to }) => counts.get(to)!));
  const perSecond = (spread * 1_000) / (run.at(-1)!.to - run[0]!.from);
  const isMany = spread >= requestsMin.slow && (!isHostBusy(facts) || perSecond >= busyPerSecondMin);
  const isSevere =
    spread >= requestsMin.verySlow && run.slice(-intervalsMin).every(({ value }) => value >= verySlowMs);
  if (!isMany && !isSevere) return null;
  const ms = Math.round(run.reduce((total, { to, value }) => total + value * counts.get(to)!, 0) / requests);
  const seen = observed('meanTime', member, sourceOf(last), last.at, { what, count: requests, ms });
  return { member, ...found, seen };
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

function slowestMember(kind: Kind, what: Span, facts: Facts): ProblemOf<Kind>[] {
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
  const times = readings.slice(-2 * intervalsMin).map(({ probeMs, lateMs = 0 }) => probeMs - lateMs);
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
  const found =
    kind === 'sync'
      ? [{ member: judged[0]!.member, slow: slowSyncs(all, limitMs) }]
      : judged.map(({ member, measurements }) => ({ member, slow: slowWriteProbes(measurements, limitMs) }));
  const slow = found.flatMap(({ member, slow: one }) => (one === null ? [] : { member, ...one }));
  // A probe that arrives behind a client's write waits for both, so the quickest member is nearest to the truth.
  const [least] = slow.sort((left, right) => left.value - right.value);
  if (least === undefined) return [];
  const { member, value, count } = least;
  const isShared = (kind === 'sync' ? facts.trails : slow).length > 1;
  const at = Math.max(...all.map(({ to }) => to));
  const seen = observed('probeLatency', null, 'console', at, { what: kind, count, ms: Math.round(value) });
  const since = Math.min(...slow.map((one) => one.since));
  const problem = problemOf('slowWrites', { member, since, value, seen }, null);
  return [ofEnsemble({ ...problem, words: { timed: kind } }, isShared)];
}

/** If most disks are slow, none stands out, and yet every write waits for one of them. */
function withSlowStorage(problem: ProblemOf<Kind>, facts: Facts, isPrompt: boolean): ProblemOf<Kind> {
  const disks = facts.trails.flatMap((trail) => slownessOf(trail, 'fsync', facts) ?? []);
  if (disks.length * 2 <= facts.trails.length) return problem;
  // Waiting for a CPU lengthens log writes too, but not by seconds in a process that answers promptly.
  const isProven = isPrompt && disks.every(({ value }) => value >= verySlowMs);
  const hypotheses = [
    { cause: 'slowStorage', supporting: disks.map(({ seen }) => seen), isProven },
    { cause: 'cpuStarved' },
  ] as const;
  return { ...withReasoning(problem, [], hypotheses, facts.logs), evidence: problem.evidence };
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
  return [
    ...late,
    ...writes.map((one) => withSlowStorage(one, facts, late.length === 0)),
    ...slowestMember('slowReads', 'read', facts),
  ];
};
