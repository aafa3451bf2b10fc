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
const lateTimes = 3;
const lateTimesBusy = 6;
/** The number of probes to compare, about half a minute. */
const answersCompared = 6;
const answersLeast = 3;
/** A network delay is about the same for each probe. */
const steadyTimes = 1.5;
/** The member's own processing time may be at most this share of a network delay. */
const ownShareMax = 0.25;
/** The console's host is busy from this load per CPU, or from this event loop delay. */
const busy = { load: 1.5, loopMs: 50 };

interface Answers {
  readonly name: string;
  readonly readings: readonly ProbeReading[];
  /** The probe times of the last half minute, fastest first. */
  readonly last: readonly number[];
  /** A time that several probes reached in the last minute. */
  readonly often: number;
  readonly late: OngoingCondition | null;
}

const sorted = (values: readonly number[]) => [...values].sort((left, right) => left - right);

function answersOf({ name, readings }: MemberTrail): Answers {
  const readAt = readings.at(-1)!.at;
  const times = intervalsBetween(readings, (_, { probeMs, lateMs: own = 0 }) => Math.max(0, probeMs - own));
  const minute = times.filter(({ to }) => readAt - to <= minuteMs).map(({ value }) => value);
  return {
    name,
    readings,
    last: sorted(minute.slice(-answersCompared)),
    often: sorted(minute).at(-answersLeast) ?? 0,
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
function hasSlowNetwork({ last, readings }: Answers, others: readonly Answers[]): boolean {
  const least = last[0] ?? 0;
  const own = ownMs(readings);
  const near = median(others.flatMap((other) => other.last[0] ?? []));
  // An unanswered probe also takes a constant time: its timeout.
  const isAnswered = readings.slice(-answersCompared).every(({ silence }) => silence === undefined);
  return (
    isAnswered &&
    last.length >= answersLeast &&
    least >= lateMs &&
    median(last)! <= least * steadyTimes &&
    own !== null &&
    own <= least * ownShareMax &&
    (near === null || least >= near * lateTimes)
  );
}

const isBusy = ({ host }: Facts): boolean =>
  host.load >= busy.load * host.cores || host.loopMs >= busy.loopMs;

function slowConsole(all: readonly Answers[], facts: Facts): Problem[] {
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

function ofMember(one: Answers, others: readonly Answers[], times: number): Problem[] {
  const { name: member, late, often, readings } = one;
  const against = median(others.map((other) => other.often));
  if (late === null || (against !== null && often < against * times)) return [];
  const { since, value } = late;
  const tone = value >= veryLateMs ? 'danger' : 'warn';
  return [{ kind: 'hangs', tone, member, since, value, against, isCertain: false, words: leads(readings) }];
}

function ofNetwork({ name: member, late, last, readings }: Answers, others: readonly Answers[]): Problem {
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
  const all = facts.trails.filter(answers).map(answersOf);
  const othersOf = (one: Answers) => all.filter((other) => other !== one);
  const far = all.filter((one) => one.late !== null && hasSlowNetwork(one, othersOf(one)));
  const near = all.filter((one) => !far.includes(one));
  const ofConsole = slowConsole(near, facts);
  const times = isBusy(facts) ? lateTimesBusy : lateTimes;
  return [
    ...far.map((one) => ofNetwork(one, othersOf(one))),
    ...(ofConsole.length > 0 ? ofConsole : near.flatMap((one) => ofMember(one, othersOf(one), times))),
  ];
};
