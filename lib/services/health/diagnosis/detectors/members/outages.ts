import { explainedWords } from '@/lib/api/problem-figures';
import type { ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem, ProblemOf } from '@/lib/api/problems';
import { lengthOf, outageAt } from '@/lib/services/core/probes/impact/episodes';
import {
  notServing,
  type MemberTrail,
  type NonServingMember,
} from '@/lib/services/core/probes/readings/not-serving';
import {
  wasJustLooking,
  hasNoLeader,
  isLooking,
  isRefused,
  isSpread,
  observed,
  servesInEnsemble,
} from '@/lib/services/core/probes/quorum/observations';
import type { JudgedMember } from '@/lib/services/core/probes/quorum/quorum';
import { withReasoning } from '../../evidence/candidates';
import type { Facts } from '../../facts/facts';
import { onsetOf, whyNoLeader, whyNotServing, whyQuiet } from './hypotheses';
import { asAbsence, electionMs, mayBeElecting } from './missing-members';

/** Reports the conclusions about members and the quorum as problems, each with its evidence and candidates. Pure. */

type Kind = 'tunnel' | 'noneAnswers' | 'noLeader' | 'memberDown' | 'notJoined' | 'notServing' | 'outOfReach';

/** A member closes connections for a moment whenever it starts or loses its leader. */
const closesForMs = 8_000;

type Outage<Of extends ProblemKind> = Pick<ProblemOf<Of>, 'kind' | 'since'> & Partial<Omit<Problem, 'kind'>>;

export const outageProblem = <Of extends ProblemKind>(
  now: number,
  { kind, since, ...more }: Outage<Of>,
): ProblemOf<Of> => ({
  kind,
  tone: 'danger',
  member: null,
  since,
  value: now - since,
  against: null,
  isCertain: true,
  ...more,
});

/** Returns when any member was last seen serving, or else the time of the first reading. */
function servedUntil(trails: readonly MemberTrail[]): number {
  const served = trails.map(({ readings }) => readings.findLast(servesInEnsemble)?.at ?? 0);
  const first = trails.flatMap(({ readings }) => readings[0]?.at ?? []);
  return Math.max(...served) || Math.min(...first);
}

const howOf = ({ contact }: JudgedMember): string =>
  contact.kind === 'silent' ? contact.values.how : 'closes';

/** Describes how a member fails to answer. If its host name now resolves differently, includes both addresses. */
function wordsOf(one: JudgedMember): Record<string, string> {
  const { from, to } = one.row.reading?.moved ?? {};
  const how = howOf(one);
  if (from === undefined || to === undefined) return { how };
  return { how, host: one.name.replace(/:\d+$/, ''), from, to };
}

/** Whether the console has had no answer for long enough to report it. */
function isQuiet(one: JudgedMember): boolean {
  const { contact, quietSince, presence } = one;
  if (quietSince === null) return false;
  if (contact.kind === 'silent') return !isLooking(one);
  return contact.at - quietSince >= closesForMs && (presence === 'serving' || !wasJustLooking(one));
}

function quietProblem(one: JudgedMember, facts: Facts): ProblemOf<Kind> {
  const { availability, now, logs } = facts;
  const { name: member, presence, session, contact, because, isCounted = false } = one;
  const since = one.row.reading?.moved?.since ?? one.quietSince!;
  const isRunning = presence === 'unknown' && (contact.kind === 'closes' || (isCounted && !isRefused(one)));
  const kind = presence === 'serving' || isRunning ? 'outOfReach' : 'memberDown';
  const known =
    presence === 'unknown' ? 'no' : session !== null && because.length === 1 ? 'session' : 'members';
  const words = { ...wordsOf(one), known };
  const found = outageProblem(now, { kind, tone: 'warn', member, since, words });
  const problem = kind === 'outOfReach' ? found : asAbsence(found, facts);
  return withReasoning(problem, [contact, ...because], whyQuiet(one, availability), logs);
}

function idleProblem(one: JudgedMember, idle: NonServingMember, facts: Facts): ProblemOf<Kind> {
  const { name: member, since, after } = idle;
  const words = { after, readOnly: one.contact.kind === 'readOnly' ? 'yes' : 'no' };
  const kind = after === 'serving' ? 'notServing' : 'notJoined';
  const problem = asAbsence(outageProblem(facts.now, { kind, member, since, words }), facts);
  const hypotheses = whyNotServing(facts.availability);
  return withReasoning(problem, [one.contact, onsetOf(idle), ...one.because], hypotheses, facts.logs);
}

/** Finds the members that run, but have not served for a while although others did. */
function idleMembers(facts: Facts): ProblemOf<Kind>[] {
  const { trails, rows, availability } = facts;
  const session = availability.members.find((one) => one.session !== null)?.session;
  return notServing(trails, rows, session?.at).flatMap((idle) => {
    const one = availability.members.find(({ name }) => name === idle.name)!;
    const { presence, contact } = one;
    const isIdle =
      hasNoLeader(one) ||
      (presence !== 'serving' &&
        contact.kind !== 'serves' &&
        contact.kind !== 'unread' &&
        wasJustLooking(one));
    return isIdle ? [idleProblem(one, idle, facts)] : [];
  });
}

/** A standalone server has no leader to find. It does not serve while it loads its data. */
function starting(one: JudgedMember, facts: Facts): ProblemOf<Kind>[] {
  const { name: member, contact, row } = one;
  if (!hasNoLeader(one) && !wasJustLooking(one)) return [];
  const words = { after: 'start', readOnly: 'no', standalone: 'yes' };
  const problem = outageProblem(facts.now, { kind: 'notServing', member, since: row.since, words });
  return [withReasoning(asAbsence(problem, facts), [contact], [], facts.logs)];
}

/** A failing jump host or proxy is a single problem. The members behind it may be fine. */
function failedHop({ rows, trails, now }: Facts): ProblemOf<Kind>[] {
  const row = rows.find(({ reading }) => reading?.hop !== undefined);
  if (row?.reading?.hop === undefined) return [];
  const readings = trails.find(({ name }) => name === row.name)?.readings ?? [];
  const first = readings[readings.findLastIndex(({ silence }) => silence === undefined) + 1];
  const since = row.reading.up ? (first ?? row.reading).at : row.since;
  return [outageProblem(now, { kind: 'tunnel', since, words: explainedWords(row.reading.hop) })];
}

function noneAnswers({ availability, now, logs }: Facts): ProblemOf<Kind> {
  const { members } = availability;
  const hows = new Set(members.map(howOf));
  const since = Math.max(...members.map(({ quietSince }) => quietSince!));
  const words = { how: hows.size === 1 ? [...hows][0]! : 'other' };
  const problem = outageProblem(now, { kind: 'noneAnswers', since, value: members.length, words });
  // Members that fail in different ways have no common cause. Their own problems list the candidates.
  const hypotheses = hows.size === 1 ? whyQuiet(members[0]!, availability) : [];
  return withReasoning(
    problem,
    members.map(({ contact }) => contact),
    hypotheses,
    logs,
  );
}

function noLeader(facts: Facts, missing: readonly ProblemOf<Kind>[]): ProblemOf<Kind> {
  const { availability, trails, now, logs } = facts;
  const { quorum, members, evidence } = availability;
  // Members whose disks hang first stall, and then lose their leader.
  const [onset] = outageAt(facts.impact.episodes, Math.max(...members.map(({ contact }) => contact.at)));
  const stall = onset?.kind === 'stall' ? onset : null;
  const since = Math.min(servedUntil(trails), stall?.from ?? Infinity);
  const stalled =
    stall &&
    observed('stalled', null, 'console', stall.to, {
      seconds: Math.round(lengthOf(stall) / 1_000),
      where: 'all',
    });
  const gone = [...new Set(missing.map(({ member }) => member))].join(', ');
  const unknown = quorum.votersUnknown ?? 0;
  const words = {
    lost: quorum.holds === false ? 'yes' : 'no',
    writes: quorum.writes ?? 'unknown',
    bound: unknown > 0 ? 'yes' : 'no',
    some: gone === '' ? 'no' : 'yes',
    members: gone,
  };
  const figures = { value: (quorum.votersUp ?? 0) + unknown, against: quorum.voters ?? members.length };
  const tone = mayBeElecting(availability) && now - (stall?.from ?? now) < electionMs ? 'warn' : 'danger';
  const problem = outageProblem(now, { kind: 'noLeader', tone, since, ...figures, words });
  const seen = [...members.map(({ contact }) => contact), ...evidence, stalled];
  return withReasoning(problem, seen, whyNoLeader(availability, now - since), logs);
}

/** Reports nothing until each member has been read once. */
export function outages(facts: Facts): ProblemOf<Kind>[] {
  const { members } = facts.availability;
  const isWell = ({ contact }: JudgedMember) => contact.kind === 'serves';
  if (members.every(isWell) || facts.rows.some(({ reading }) => reading === null)) return [];
  const hop = failedHop(facts);
  const own = [
    ...members.filter(isQuiet).map((one) => quietProblem(one, facts)),
    ...idleMembers(facts),
  ].filter(({ member }) => !members.some(({ name, isRemoved }) => isRemoved && name === member));
  if (hop.length > 0 || members.some(({ presence }) => presence === 'serving')) return [...hop, ...own];
  if ((members.length > 1 || members.some(isSpread)) && members.every(isQuiet))
    return [noneAnswers(facts), ...own];
  if (facts.availability.quorum.mode === 'standalone')
    return own.length > 0 ? own : starting(members[0]!, facts);
  return members.some(isLooking) ? [noLeader(facts, own), ...own] : own;
}
