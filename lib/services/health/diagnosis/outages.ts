import { explainedWords } from '@/lib/api/problem-figures';
import type { ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import type { MemberRow } from '@/lib/services/core/probes/member-row';
import { notServing, type MemberTrail } from '@/lib/services/core/probes/not-serving';
import { hasLeader, unreachableParticipants } from '@/lib/services/core/probes/witness';
import { isUnconnectable } from '@/lib/services/core/probes/silence';
import type { Facts } from './facts';

/** Diagnoses outages from what the members report, not only from whether the console can reach them. Pure. */

const servingRoles: ReadonlySet<string> = new Set(['leader', 'follower', 'observer', 'standalone']);
/** During an election, two members can briefly both be read as leaders. */
const twoLeadersMs = 10_000;

interface Outage {
  readonly kind: ProblemKind;
  readonly since: number;
  readonly member?: string;
  readonly tone?: Problem['tone'];
  readonly value?: number;
  readonly against?: number;
  readonly words?: Problem['words'];
}

const problem = (now: number, { kind, since, member, tone, value, against, words }: Outage): Problem => ({
  kind,
  tone: tone ?? 'danger',
  member: member ?? null,
  since,
  value: value ?? now - since,
  against: against ?? null,
  isCertain: true,
  words,
});

/** Returns when any member was last seen serving, or else the time of the first reading. */
function servedUntil(trails: readonly MemberTrail[]): number {
  const served = trails.map(
    ({ readings }) => readings.findLast(({ role }) => servingRoles.has(role))?.at ?? 0,
  );
  const first = trails.flatMap(({ readings }) => readings[0]?.at ?? []);
  return Math.max(...served) || Math.min(...first);
}

/** Returns the leaders and standalone servers, if they cannot belong to one ensemble. */
function separateEnsembles({ rows, trails }: Facts): readonly string[] {
  const names = (role: string) =>
    rows.filter(({ reading }) => reading?.role === role).map(({ name }) => name);
  const [alone, leaders] = [names('standalone'), names('leader')];
  if (alone.length > 0) return rows.length > 1 ? [...leaders, ...alone] : [];
  const hasLed = (name: string): boolean => {
    const readings = trails.find((trail) => trail.name === name)?.readings ?? [];
    const began = readings.findLastIndex(({ role }) => role !== 'leader') + 1;
    return readings.at(-1)!.at - readings[began]!.at >= twoLeadersMs;
  };
  return leaders.length > 1 && leaders.every(hasLed) ? leaders : [];
}

const silenceOf = ({ reading }: MemberRow): string => reading?.silence ?? 'other';

/** Describes how a member fails to answer. If its host name now resolves differently, includes both addresses. */
function wordsOf(row: MemberRow): Record<string, string> {
  const { from, to } = row.reading?.moved ?? {};
  const how = silenceOf(row);
  if (from === undefined || to === undefined) return { how };
  return { how, host: row.name.replace(/:\d+$/, ''), from, to };
}

/** Whether the console's session proves that a member runs, although new connections do not reach it. */
const isSessionOnly = ({ reading }: MemberRow): boolean => reading?.up === true && isUnconnectable(reading);

/** Returns since when new connections have failed to reach a member. */
function silentSince({ name, reading }: MemberRow, trails: readonly MemberTrail[]): number {
  const readings = trails.find((trail) => trail.name === name)?.readings ?? [];
  const first = readings[readings.findLastIndex(({ silence }) => silence === undefined) + 1];
  return first?.at ?? reading!.at;
}

function silentMembers({ rows, trails, now }: Facts): Problem[] {
  const reached = new Set(unreachableParticipants(rows));
  return rows.flatMap((row) => {
    const { name: member, reading } = row;
    if (reading === null || reading.silence === 'hop' || (reading.up && !isSessionOnly(row))) return [];
    const words = wordsOf(row);
    const since = reading.moved?.since ?? (reading.up ? silentSince(row, trails) : row.since);
    if (!reached.has(member) && !reading.up)
      return problem(now, { kind: 'memberDown', member, since, words });
    const known = reached.has(member) ? 'members' : 'session';
    return problem(now, { kind: 'outOfReach', tone: 'warn', member, since, words: { ...words, known } });
  });
}

/** A failing jump host or proxy is a single problem. The members behind it may be fine. */
function failedHop({ rows, trails, now }: Facts): Problem[] {
  const row = rows.find(({ reading }) => reading?.hop !== undefined);
  if (row?.reading?.hop === undefined) return [];
  const since = row.reading.up ? silentSince(row, trails) : row.since;
  return [problem(now, { kind: 'tunnel', since, words: explainedWords(row.reading.hop) })];
}

/** Reports nothing until each member has been read once. */
export function outages(facts: Facts): Problem[] {
  const { rows, trails, quorum, now } = facts;
  if (rows.length === 0 || rows.some(({ reading }) => reading === null)) return [];
  const hop = failedHop(facts);
  const silent = silentMembers(facts);
  if (hop.length > 0) return [...hop, ...silent];
  const foreign = separateEnsembles(facts);
  if (foreign.length > 0) {
    const since = Math.min(...rows.map((row) => row.since));
    const words = { members: foreign.join(', '), alone: foreign.length === 1 ? 'yes' : 'no' };
    return [problem(now, { kind: 'strangers', since, words }), ...silent];
  }
  if (rows.every(({ reading }) => reading?.up === false)) {
    if (rows.length === 1) return silent;
    const silences = new Set(rows.map(silenceOf));
    const since = Math.max(...rows.map((row) => row.since));
    const words = { how: silences.size === 1 ? [...silences][0]! : 'other' };
    return [problem(now, { kind: 'noneAnswers', since, value: rows.length, words }), ...silent];
  }
  if (hasLeader(rows) || !rows.some(({ reading }) => reading?.role === 'looking')) return silent;
  const since = servedUntil(trails);
  const idle = notServing(trails, rows).map(({ name }) => name);
  const gone = [...silent.map(({ member }) => member), ...idle].join(', ');
  const isLost = quorum.holds === false;
  const words = { lost: isLost ? 'yes' : 'no', some: gone === '' ? 'no' : 'yes', members: gone };
  const figures = { value: quorum.votersUp ?? 0, against: quorum.voters ?? rows.length };
  return [problem(now, { kind: 'noLeader', since, ...figures, words }), ...silent];
}
