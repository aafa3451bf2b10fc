import { median } from '@/lib/base/median';
import type { Problem } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { formatNumber } from '@/lib/base/format';
import type { MemberTrail } from '@/lib/services/core/probes/not-serving';
import type { ProbeReading } from '@/lib/services/core/probes/reading';
import { isUnconnectable } from '@/lib/services/core/probes/silence';
import type { Facts, ProblemDetector } from './facts';
import {
  averagesOf,
  intervalsBetween,
  recurringCondition,
  type OngoingCondition,
} from '@/lib/services/core/probes/intervals';

/**
 * Diagnoses slow probes: a member hangs, the network to it is slow, or the console itself is slow. Compares all members
 * that answer, and subtracts the console's own delay. Pure.
 */

const lateMs = 100;
const veryLateMs = 1_000;
/** How many times slower than the others a member must be. Higher on a busy host, where times vary more. */
const lateFactor = 3;
const lateFactorBusy = 6;
/** The number of probes to compare, about half a minute. */
const probesCompared = 6;
const probesMin = 3;
/** A network delay is about the same for each probe. */
const steadyFactor = 1.5;
/** The member's own processing time may be at most this share of a network delay. */
const ownShareMax = 0.25;
/** The console's host is busy from this load per CPU, or from this event loop delay. */
const busy = { load: 1.5, loopMs: 50 };

interface ProbeTimes {
  readonly name: string;
  readonly readings: readonly ProbeReading[];
  /** The probe times of the last half minute, fastest first. */
  readonly last: readonly number[];
  /** A time that several probes reached in the last minute. */
  readonly often: number;
  readonly late: OngoingCondition | null;
}

const sorted = (values: readonly number[]) => [...values].sort((left, right) => left - right);

function probeTimesOf({ name, readings }: MemberTrail): ProbeTimes {
  const readAt = readings.at(-1)!.at;
  const times = intervalsBetween(readings, (_, { probeMs, lateMs: own = 0 }) => Math.max(0, probeMs - own));
  const minute = times.filter(({ to }) => readAt - to <= minuteMs).map(({ value }) => value);
  return {
    name,
    readings,
    last: sorted(minute.slice(-probesCompared)),
    often: sorted(minute).at(-probesMin) ?? 0,
    late: recurringCondition(times, (value) => value >= lateMs, readAt),
  };
}

/** Returns the member's own time per request, or null if it does not report one. */
function ownMs(readings: readonly ProbeReading[]): number | null {
  const last = readings.at(-1)!;
  const reads = averagesOf(readings, 'readSumMs', 'readCount').filter(({ to }) => last.at - to <= minuteMs);
  return median(reads.map(({ value }) => value)) ?? last.latencyAvg;
}

/** Whether the delay is constant and not caused by the member itself. */
function hasSlowNetwork({ last, readings }: ProbeTimes, others: readonly ProbeTimes[]): boolean {
  const least = last[0] ?? 0;
  const own = ownMs(readings);
  const near = median(others.flatMap((other) => other.last[0] ?? []));
  // An unanswered probe also takes a constant time: its timeout.
  const isAnswered = readings.slice(-probesCompared).every(({ silence }) => silence === undefined);
  return (
    isAnswered &&
    last.length >= probesMin &&
    least >= lateMs &&
    median(last)! <= least * steadyFactor &&
    own !== null &&
    own <= least * ownShareMax &&
    (near === null || least >= near * lateFactor)
  );
}

const isBusy = ({ host }: Facts): boolean =>
  host.load >= busy.load * host.cores || host.loopMs >= busy.loopMs;

function slowConsole(all: readonly ProbeTimes[], facts: Facts): Problem[] {
  const { host } = facts;
  const late = all.flatMap((one) => (median(one.last)! >= lateMs ? (one.late ?? []) : []));
  // With a single member, blame the console only if it is busy.
  if (late.length === 0 || late.length < all.length || (all.length < 2 && !isBusy(facts))) return [];
  const value = median(all.map(({ often }) => often))!;
  const words = {
    busy: isBusy(facts) ? 'yes' : 'no',
    load: formatNumber(host.load, 'en', 1),
    cores: String(host.cores),
    loop: formatNumber(host.loopMs, 'en'),
  };
  const since = Math.max(...late.map((one) => one.since));
  const tone = isBusy(facts) ? 'note' : 'warn';
  return [{ kind: 'slowConsole', tone, member: null, since, value, against: null, isCertain: true, words }];
}

const leads = (readings: readonly ProbeReading[]) => ({
  leads: readings.at(-1)!.role === 'leader' ? 'yes' : 'no',
});

function hangingMember(one: ProbeTimes, others: readonly ProbeTimes[], times: number): Problem[] {
  const { name: member, late, often, readings } = one;
  const against = median(others.map((other) => other.often));
  if (late === null || (against !== null && often < against * times)) return [];
  const { since, value } = late;
  const tone = value >= veryLateMs ? 'danger' : 'warn';
  return [{ kind: 'hangs', tone, member, since, value, against, isCertain: false, words: leads(readings) }];
}

function slowNetwork(
  { name: member, late, last, readings }: ProbeTimes,
  others: readonly ProbeTimes[],
): Problem {
  const against = median(others.flatMap((other) => median(other.last) ?? []));
  // Observers are far away by design.
  const tone = readings.at(-1)!.role === 'observer' ? 'note' : 'warn';
  const figures = { since: late!.since, value: median(last)!, against };
  return { kind: 'slowNetwork', tone, member, ...figures, isCertain: true, words: leads(readings) };
}

export const lateAnswers: ProblemDetector = (facts) => {
  // A member that does not answer at all is a different problem.
  const answers = ({ readings }: MemberTrail) =>
    readings.at(-1)?.up === true && !isUnconnectable(readings.at(-1)!);
  const all = facts.trails.filter(answers).map(probeTimesOf);
  const othersOf = (one: ProbeTimes) => all.filter((other) => other !== one);
  const far = all.filter((one) => one.late !== null && hasSlowNetwork(one, othersOf(one)));
  const near = all.filter((one) => !far.includes(one));
  const ofConsole = slowConsole(near, facts);
  const times = isBusy(facts) ? lateFactorBusy : lateFactor;
  return [
    ...far.map((one) => slowNetwork(one, othersOf(one))),
    ...(ofConsole.length > 0 ? ofConsole : near.flatMap((one) => hangingMember(one, othersOf(one), times))),
  ];
};
