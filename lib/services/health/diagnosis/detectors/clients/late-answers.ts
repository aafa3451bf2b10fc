import { median } from '@/lib/base/median';
import type { ProblemOf } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { formatNumber } from '@/lib/base/format';
import { type Episode, openEpisode } from '@/lib/services/core/probes/impact/episodes';
import { slowMs, verySlowMs, wordsMs } from '@/lib/services/core/probes/impact/slow-signs';
import { averagesOf, type Interval, intervalsBetween } from '@/lib/services/core/probes/readings/intervals';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { observed, type Observation } from '@/lib/services/core/probes/quorum/observations';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { isUnconnectable } from '@/lib/services/core/probes/sources/silence';
import { withReasoning } from '../../evidence/candidates';
import { evidenceOf } from '../../evidence/evidence';
import type { Facts, ProblemDetector } from '../../facts/facts';

/**
 * Explains the late answers of the impact record: a member hangs, the network to it is slow, or the console itself is
 * slow. Compares all members that answer, and subtracts the console's own delay. Pure.
 */

export type LateAnswerKind = 'slowConsole' | 'slowNetwork' | 'hangs';

/** On a busy host, any process waits up to this long for a CPU now and then. */
const busyLateMs = 300;
/** How many times slower than the others a member must be. */
const lateFactor = 3;
/** Probes that begin within this time belong to one round. */
const roundMs = 2_500;
/** The number of probes to compare, about half a minute. */
const probesCompared = 6;
const probesMin = 3;
/** A network delay is about the same for each probe. Probes meet a recurring pause at different points. */
const steady = { factor: 1.5, spreadMs: 250, busyLeastMs: 150 };
/** The member's own processing time may be at most this share of a network delay. */
const ownShareMax = 0.25;
/** The console's host is busy from this load per CPU, or from this event loop delay. */
const busy = { load: 1.5, loopMs: 50 };

interface ProbeTimes {
  readonly name: string;
  readonly readings: readonly ProbeReading[];
  /** The probe times of the last minute. */
  readonly minute: readonly Interval[];
  /** The probe times of the last half minute, fastest first. */
  readonly last: readonly number[];
  /** A time that several probes reached in the last minute. */
  readonly often: number;
  readonly late: Episode | null;
}

const sorted = (values: readonly number[]) => [...values].sort((left, right) => left - right);

function probeTimesOf({ name, readings }: MemberTrail, episodes: readonly Episode[] = []): ProbeTimes {
  const readAt = readings.at(-1)!.at;
  const recent = readings.slice(
    Math.max(
      0,
      readings.findLastIndex(({ at }) => readAt - at > minuteMs),
    ),
  );
  const minute = intervalsBetween(recent, (_, after) => wordsMs(after));
  const values = minute.map(({ value }) => value);
  const often = sorted(values).at(-probesMin) ?? 0;
  const late = often >= slowMs ? (openEpisode(episodes, 'late', name) ?? null) : null;
  return { name, readings, minute, last: sorted(values.slice(-probesCompared)), often, late };
}

/** Returns the member's own time per request, or null if it does not report one. */
function ownMs(readings: readonly ProbeReading[]): number | null {
  const last = readings.at(-1)!;
  const reads = averagesOf(readings, 'readSumMs', 'readCount').filter(({ to }) => last.at - to <= minuteMs);
  return median(reads.map(({ value }) => value)) ?? last.latencyAvg;
}

/** Whether the delay is constant and not caused by the member itself. */
function hasSlowNetwork(
  { last, readings }: ProbeTimes,
  others: readonly ProbeTimes[],
  leastMs: number,
): boolean {
  const least = last[0] ?? 0;
  const own = ownMs(readings);
  const near = median(others.flatMap((other) => other.last[0] ?? []));
  // An unanswered probe also takes a constant time: its timeout.
  const isAnswered = readings.slice(-probesCompared).every(({ silence }) => silence === undefined);
  return (
    isAnswered &&
    last.length >= probesCompared &&
    least >= leastMs &&
    median(last)! <= least * steady.factor &&
    last.at(-2)! <= least + steady.spreadMs &&
    own !== null &&
    own <= least * ownShareMax &&
    (near === null || least >= near * lateFactor)
  );
}

export const isHostBusy = ({ host }: Facts): boolean =>
  host.load >= busy.load * host.cores || host.loopMs >= busy.loopMs;

function timesSeen({ name, readings, minute }: ProbeTimes) {
  const times = minute.map(({ value }) => Math.round(value));
  if (times.length === 0) return null;
  const values = { count: times.length, fastest: Math.min(...times), slowest: Math.max(...times) };
  return observed('probeTimes', name, 'console', readings.at(-1)!.at, values);
}

/** Returns the times of a member's answers if several were late and others quick. A distance delays each alike. */
export function unevenAnswers(trail: MemberTrail): Observation | null {
  if (trail.readings.length === 0) return null;
  const times = probeTimesOf(trail);
  return times.often - (times.last[0] ?? 0) >= slowMs / 2 ? timesSeen(times) : null;
}

function slowConsole(all: readonly ProbeTimes[], facts: Facts): ProblemOf<LateAnswerKind>[] {
  const { host } = facts;
  const late = all.flatMap((one) => (median(one.last)! >= slowMs ? (one.late ?? []) : []));
  // With a single member, blame the console only if it is busy, and the delay is one that load explains.
  if (late.length === 0 || late.length < all.length) return [];
  if (all.length < 2 && (!isHostBusy(facts) || all[0]!.often >= 2 * busyLateMs)) return [];
  const value = median(all.map(({ often }) => often))!;
  const words = {
    busy: isHostBusy(facts) ? 'yes' : 'no',
    load: formatNumber(host.load, 'en', 1),
    cores: String(host.cores),
    loop: formatNumber(host.loopMs, 'en'),
  };
  const since = Math.max(...late.map((one) => one.from));
  const tone = isHostBusy(facts) ? 'note' : 'warn';
  const figures = { since, value, against: null, evidence: evidenceOf(all.map(timesSeen)) };
  return [{ kind: 'slowConsole', tone, member: null, ...figures, isCertain: true, words }];
}

const leads = (readings: readonly ProbeReading[]) => ({
  leads: readings.at(-1)!.role === 'leader' ? 'yes' : 'no',
});

/** Counts the probes that were late while another member answered quickly. A stalled machine delays them all. */
function lateAlone({ minute }: ProbeTimes, others: readonly ProbeTimes[], leastMs: number): number {
  const all = others.flatMap((other) => other.minute);
  return minute.filter(({ to, value }) => {
    const round = all.filter((other) => Math.abs(other.to - to) < roundMs).map((other) => other.value);
    return value >= leastMs && (round.length === 0 || value >= Math.min(...round) * lateFactor);
  }).length;
}

function hangingMember(
  one: ProbeTimes,
  others: readonly ProbeTimes[],
  facts: Facts,
): ProblemOf<LateAnswerKind>[] {
  const { name: member, minute, often, readings } = one;
  const leastMs = isHostBusy(facts) ? busyLateMs : slowMs;
  if (one.late === null || lateAlone(one, others, leastMs) < probesMin) return [];
  // Shorter delays keep the problem open, but do not date its start.
  const first = readings.findIndex((reading) => reading.at > one.late!.from && wordsMs(reading) >= leastMs);
  const since = readings[first - 1]?.at ?? one.late.from;
  const late = minute.map(({ value }) => value).filter((ms) => ms >= leastMs);
  const value = Math.max(...late.slice(-probesMin));
  const against = median(others.map((other) => other.often));
  if (against !== null && often < against * lateFactor) return [];
  const tone = value >= verySlowMs ? 'danger' : 'warn';
  const problem = { kind: 'hangs', tone, member, since, value, against, isCertain: false } as const;
  const hypotheses = [{ cause: 'paused' }, { cause: 'cpuStarved' }, { cause: 'packetLoss' }] as const;
  const evidence = [one, ...others].map(timesSeen);
  return [withReasoning({ ...problem, words: leads(readings) }, evidence, hypotheses, facts.logs)];
}

function slowNetwork(one: ProbeTimes, others: readonly ProbeTimes[]): ProblemOf<LateAnswerKind> {
  const { name: member, late, last, readings } = one;
  const against = median(others.flatMap((other) => median(other.last) ?? []));
  // Observers are far away by design.
  const tone = readings.at(-1)!.role === 'observer' ? 'note' : 'warn';
  const figures = {
    since: late!.from,
    value: median(last)!,
    against,
    evidence: evidenceOf([one, ...others].map(timesSeen)),
  };
  return { kind: 'slowNetwork', tone, member, ...figures, isCertain: true, words: leads(readings) };
}

export const lateAnswers: ProblemDetector<LateAnswerKind> = (facts) => {
  const { episodes } = facts.impact;
  if (!episodes.some(({ kind, isOpen }) => kind === 'late' && isOpen === true)) return [];
  // A member that does not answer at all is a different problem.
  const answers = ({ readings }: MemberTrail) =>
    readings.at(-1)?.up === true && !isUnconnectable(readings.at(-1)!);
  const all = facts.trails.filter(answers).map((trail) => probeTimesOf(trail, episodes));
  const othersOf = (one: ProbeTimes) => all.filter((other) => other !== one);
  const leastMs = isHostBusy(facts) ? steady.busyLeastMs : slowMs;
  const far = all.filter((one) => one.late !== null && hasSlowNetwork(one, othersOf(one), leastMs));
  const near = all.filter((one) => !far.includes(one));
  const hanging = near.flatMap((one) => hangingMember(one, othersOf(one), facts));
  const ofConsole = slowConsole(near, facts);
  return [
    ...far.map((one) => slowNetwork(one, othersOf(one))),
    // With a single member, its delay cannot be distinguished from the console's.
    ...(hanging.length > 0 && (ofConsole.length === 0 || all.length > 1) ? hanging : ofConsole),
  ];
};
