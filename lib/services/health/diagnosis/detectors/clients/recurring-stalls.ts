import type { Span } from '@/lib/api/availability';
import type { ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem, ProblemOf } from '@/lib/api/problems';
import { median } from '@/lib/base/median';
import {
  coveredMs,
  type Episode,
  isOutage,
  lengthOf,
  overlap,
  stallMinMs,
  unionOf,
} from '@/lib/services/core/probes/impact/episodes';
import { abandonedMs } from '@/lib/services/core/probes/impact/member-impact';
import { recurrenceMaxMs } from '@/lib/services/core/probes/impact/record';
import { meanBetween } from '@/lib/services/core/probes/impact/slow-signs';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { observed, type Observation } from '@/lib/services/core/probes/quorum/observations';
import { withReasoning, type Hypothesis } from '../../evidence/candidates';
import type { Facts, ProblemDetector } from '../../facts/facts';

/** Reports stalls that keep coming back as one problem, which stands for all that each of them causes. Pure. */

/** Probes are a second apart, so stalls with a shorter gap are one. */
const sameStallMs = 2_000;
/** The problem ends after this many periods without a stall. */
const quiet = { periods: 3, leastMs: 90_000 };
/** Clients reconnect, sessions expire and a leader is elected up to this long after a stall. */
const effectMs = 15_000;
/** With shorter gaps, a member is slow rather than stalling now and then. */
const continuousMs = 15_000;
const criticalShare = 1 / 3;
const evidenceMax = 3;

/** While stalls recur, these problems are their effects. */
export const stallEffects: readonly ProblemKind[] = [
  'hangs',
  'slowDisk',
  'slowWrites',
  'slowReads',
  'slowConsole',
  'memberBehind',
  'noSessions',
  'breakingConnections',
  'expiringSessions',
  'passingSessions',
  'recentOutage',
];
const lastingSlowness: readonly ProblemKind[] = ['hangs', 'slowDisk', 'slowWrites', 'slowReads'];

function quietMsOf(series: readonly Span[]): number {
  const last = series.slice(-5);
  const periods = last.slice(1).map(({ from }, index) => from - last[index]!.from);
  return Math.max(quiet.leastMs, quiet.periods * Math.min(recurrenceMaxMs, median(periods) ?? 0));
}

/** A member that has stalled for so long that its clients have left is down, and must not hide the others' stalls. */
const stallsOf = ({ impact }: Facts): Episode[] =>
  impact.episodes.filter(
    (one) => one.kind === 'stall' && (one.member === null || lengthOf(one) < abandonedMs * 0.75),
  );

const electionsIn = (span: Span, { elections }: Facts): Facts['elections'] =>
  elections.filter(({ from, at }) => overlap(span, { from, to: at }, effectMs));

/** Returns the stalls of the current series, oldest first, or none. */
function seriesOf(facts: Facts): Span[] {
  let series: Span[] = [];
  for (const stall of unionOf(stallsOf(facts), sameStallMs)) {
    const gapMs = stall.from - (series.at(-1)?.to ?? -Infinity);
    if (gapMs <= Math.max(recurrenceMaxMs, quietMsOf(series))) series.push(stall);
    else series = [stall];
  }
  if (series.length < 2 || facts.now - series.at(-1)!.to > quietMsOf(series)) return [];
  // A leader whose host is turned off for a restart stalls the others too.
  const isRestart = (stall: Span) => electionsIn(stall, facts).some(({ cause }) => cause === 'explained');
  return series.slice(0, -1).every(isRestart) ? [] : series;
}

/** Whether the member spent a stall in an fsync. */
function waitedForDisk({ readings }: MemberTrail, stall: Span): boolean {
  const before = readings.findLast(({ at, fsyncCount }) => at <= stall.from && fsyncCount !== null);
  const after = readings.find(({ at, fsyncCount }) => at >= stall.to && fsyncCount !== null);
  const mean = before && after ? meanBetween(before, after, 'fsync') : null;
  return mean !== null && mean.ms * mean.requests >= Math.max(stallMinMs, lengthOf(stall)) * 0.8;
}

type Effect = Observation<'duringStalls'>;

/** Returns what accompanied at least half of the last stalls. */
function effectsOf(all: readonly Span[], facts: Facts): Effect[] {
  const { impact, trails } = facts;
  const series = all.slice(-8);
  const effect = (
    what: Effect['values']['what'],
    member: string | null,
    holds: (stall: Span) => boolean,
  ): Effect[] => {
    const found = series.filter(holds);
    if (found.length === 0 || found.length * 2 < series.length - 1) return [];
    const source = what === 'paused' ? 'console' : 'mntr';
    return [observed('duringStalls', member, source, found.at(-1)!.to, { what, count: found.length })];
  };
  const has = (matches: (one: Episode) => boolean, slackMs: number) => (stall: Span) =>
    impact.episodes.some((one) => matches(one) && overlap(one, stall, slackMs));
  return [
    ...trails.flatMap((trail) => [
      ...effect(
        'paused',
        trail.name,
        has(({ member, sign }) => member === trail.name && sign === 'paused', 0),
      ),
      ...effect('fsync', trail.name, (stall) => waitedForDisk(trail, stall)),
    ]),
    ...effect(
      'reconnects',
      null,
      has(({ kind }) => kind === 'reconnects', effectMs),
    ),
    ...effect(
      'expired',
      null,
      has(({ kind }) => kind === 'expired', effectMs),
    ),
  ];
}

const hypothesesOf = (isCertain: boolean, { rows }: Facts): Hypothesis[] => [
  { cause: 'paused' },
  { cause: 'cpuStarved' },
  { cause: 'diskHangs' },
  ...(rows.some(({ lastRole }) => lastRole === 'standalone')
    ? []
    : ([{ cause: 'slowStorage' }, { cause: 'peerLink' }] as const)),
  ...(isCertain ? [] : [{ cause: 'packetLoss' } as const]),
  { cause: 'outOfMemory', needsLog: true },
];

export const recurringStalls: ProblemDetector<'recurringStalls'> = (facts) => {
  const series = seriesOf(facts);
  if (series.length === 0) return [];
  const span = { from: series[0]!.from, to: series.at(-1)!.to };
  const stalls = stallsOf(facts).filter((one) => overlap(one, span));
  const outages = stalls.filter(isOutage);
  const effects = effectsOf(series, facts);
  const of = (wanted: Effect['values']['what']) => effects.filter(({ values }) => values.what === wanted);
  const paused = of('paused');
  const disks = of('fsync');
  const isCertain = stalls.some(({ sign }) => sign !== 'unreached');
  const namesOf = (all: readonly { readonly member: string | null }[]) =>
    [...new Set(all.flatMap(({ member }) => member ?? []))].sort().join(', ');
  const isMostly = series.length > 2 && coveredMs(outages, span) >= lengthOf(span) * criticalShare;
  const problem: ProblemOf<'recurringStalls'> = {
    kind: 'recurringStalls',
    tone: of('expired').length > 0 || isMostly ? 'danger' : 'warn',
    member: null,
    since: span.from,
    value: series.length,
    against: lengthOf(span),
    isCertain,
    words: {
      where: outages.length > 0 ? 'all' : 'members',
      members: namesOf(stalls),
      seconds: String(Math.round(Math.max(...(outages.length > 0 ? outages : stalls).map(lengthOf)) / 1_000)),
      recurs: 'yes',
      self: outages.length === 0 && namesOf(paused) === namesOf(stalls) ? 'yes' : 'no',
      why: paused.length > 0 ? 'paused' : disks.length > 0 ? 'disk' : 'other',
      suspects: namesOf(paused.length > 0 ? paused : disks),
      harm: of('expired').length > 0 ? 'expired' : of('reconnects').length > 0 ? 'reconnects' : 'other',
    },
  };
  const seen = (outages.length > 0 ? outages : stalls).slice(-evidenceMax).map((one) =>
    observed('stalled', one.member, 'console', one.to, {
      seconds: Math.round(lengthOf(one) / 1_000),
      where: one.member === null ? 'all' : 'member',
    }),
  );
  return [withReasoning(problem, [...seen, ...effects], hypothesesOf(isCertain, facts), facts.logs)];
};

/** Whether a problem only describes the stall that is under way. */
function isOneStall({ kind, since, words = {} }: Problem, usualMs: number, now: number): boolean {
  if (now - since > usualMs) return false;
  if (kind === 'memberDown' || kind === 'outOfReach' || kind === 'noneAnswers')
    return words['how'] === 'hangs' || words['how'] === 'unreachable';
  return (
    kind === 'writesStalled' || kind === 'memberStalled' || (kind === 'noLeader' && words['lost'] !== 'yes')
  );
}

/** Stalls that cost a leader keep the name `repeatedElections` from their start, so that they send one alert. */
function asElections(
  stalls: Problem,
  problems: readonly Problem[],
  series: readonly Span[],
  facts: Facts,
): Problem {
  const counted = problems.find(({ kind }) => kind === 'repeatedElections');
  if (counted !== undefined) return { ...counted, words: { recurs: 'yes' } };
  const elections = electionsIn({ from: series[0]!.from, to: series.at(-1)!.to }, facts);
  const value = elections.reduce((sum, { count }) => sum + count, 0);
  return {
    ...stalls,
    kind: 'repeatedElections',
    value,
    words: { ...stalls.words, stalls: String(series.length) },
  };
}

/** Keeps either the series or the problems that describe the same trouble. */
export function withOneStallProblem(problems: readonly Problem[], facts: Facts): readonly Problem[] {
  const stalls = problems.find(({ kind }) => kind === 'recurringStalls');
  if (stalls === undefined) return problems;
  const series = seriesOf(facts);
  const gaps = series.slice(1).map(({ from }, index) => from - series[index]!.to);
  const neverRecovers = facts.impact.episodes.some(
    ({ kind, from, to, isOpen }) =>
      isOpen === true && kind.startsWith('slow') && from <= series.at(-2)!.to && to >= series.at(-1)!.from,
  );
  const isSlow = problems.some(({ kind }) => lastingSlowness.includes(kind));
  if (isSlow && (neverRecovers || median(gaps)! < continuousMs))
    return problems.filter(({ kind }) => kind !== 'recurringStalls');
  const usualMs = Math.min(abandonedMs, Math.max(...series.slice(0, -1).map(lengthOf)) + effectMs);
  const kept = problems.filter(
    (one) => !stallEffects.includes(one.kind) && !isOneStall(one, usualMs, facts.now),
  );
  if (electionsIn(series[0]!, facts).length === 0) return kept;
  const others = kept.filter((one) => one !== stalls && one.kind !== 'repeatedElections');
  return [asElections(stalls, problems, series, facts), ...others];
}
