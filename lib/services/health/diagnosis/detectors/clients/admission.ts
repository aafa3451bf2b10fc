import type { CriterionReason } from '@/lib/api/health-criteria';
import type { ProblemOf } from '@/lib/api/problems';
import { lastStallAt } from '@/lib/services/core/probes/impact/episodes';
import { listsAllMembers } from '@/lib/services/core/probes/impact/service-state';
import { growthOf, recurringCondition } from '@/lib/services/core/probes/readings/intervals';
import { observed } from '@/lib/services/core/probes/quorum/observations';
import type { JudgedMember } from '@/lib/services/core/probes/quorum/quorum';
import { withReasoning, type Cause, type Hypothesis, type LogFinding } from '../../evidence/candidates';
import { clientHints, type Hint } from '../../analysis/client-hints';
import { handshakesMin } from './clients';
import type { Facts, ProblemDetector } from '../../facts/facts';
import { connectionLimit, listed } from '../members/hypotheses';
import { countedRefusals } from '../../analysis/refusal-counts';

/** Finds members that give clients no session, from their counters, their logs and the console's own attempts. Pure. */

type Kind = 'clientsAhead' | 'refusesClients' | 'refusedLogins' | 'noSessions';
type Figures = Pick<ProblemOf<Kind>, 'member' | 'since' | 'value' | 'tone'>;

/** Fewer refusals in a log, or a shorter series, may be one client's retries while it starts. */
const seriesMin = { count: 5, ms: 10_000 };
/** A refused client tries each member in turn, so in a large ensemble each one sees few attempts. */
const spreadMin = { each: 2, all: 10 };
const attemptsMin = { count: 3, ms: 20_000 };
/** After a loss of data, the console's session is refused for one and a half timeouts, and then starts over. */
const mainSessionMs = 120_000;

const problemOf = (kind: Kind, figures: Figures): ProblemOf<Kind> => ({
  kind,
  against: null,
  isCertain: true,
  ...figures,
});

/** Only the log can show the end of a problem that no counter shows. */
const inLog = { seenIn: 'log' } as const;

const servingMembers = ({ availability }: Facts): JudgedMember[] =>
  availability.members.filter(({ contact, isRemoved }) => contact.kind === 'serves' && !isRemoved);

const hasNoClients = (facts: Facts): boolean =>
  servingMembers(facts).every(({ row }) => row.reading?.connections === 0);

/** Returns the series of refusals in a member's log that has gone on after `from`. */
function loggedRefusals(logs: readonly LogFinding[], member: string, causes: readonly Cause[], from = 0) {
  const lasting = logs.find(
    ({ member: name, cause, series, at }) =>
      name === member &&
      causes.includes(cause) &&
      series &&
      series.count >= seriesMin.count &&
      at - Math.max(from, series.since) >= seriesMin.ms,
  );
  return lasting?.series ?? null;
}

/** Until its own session is open, the console may be the client that is refused. */
function othersSince({ ownSessions: { main }, now }: Facts): number {
  if (main.state === 'connected' || main.state === 'readOnly') return main.since;
  return main.state === 'idle' || main.state === 'authFailed' ? 0 : now;
}

function clientsAhead(facts: Facts): ProblemOf<Kind>[] {
  const { logs, now } = facts;
  const from = othersSince(facts);
  const found = servingMembers(facts).flatMap(({ name, readings, contact }) => {
    const recent = countedRefusals(readings, from);
    const counted = recent?.isLasting === true ? recent : null;
    const logged = loggedRefusals(logs, name, ['clientAhead'], from);
    const refusals = counted ?? logged;
    if (refusals === null) return [];
    const seen = counted && observed('unanswered', name, contact.source, now, { count: counted.count });
    return [{ ...refusals, name, isCertain: logged !== null || counted?.isCertain === true, seen }];
  });
  // Without a count of connect requests, throttling looks the same.
  const isThrottled = logs.some(({ cause, series }) => cause === 'throttled' && series);
  const isCertain = found.some((one) => one.isCertain);
  if (found.length === 0 || (isThrottled && !isCertain)) return [];
  const problem = problemOf('clientsAhead', {
    member: null,
    since: Math.min(...found.map(({ since }) => since)),
    value: found.reduce((sum, { count }) => sum + count, 0),
    tone: isCertain && hasNoClients(facts) ? 'danger' : 'warn',
  });
  const members = found.map(({ name }) => name).join(', ');
  const words = { members, ...(found.every((one) => one.seen === null) && inLog) };
  const seen = found.map((one) => one.seen);
  const hypotheses: Hypothesis[] = [
    { cause: 'clientAhead', proof: isCertain ? seen : [] },
    ...(isCertain ? [] : [{ cause: 'throttled' } as const]),
  ];
  return [withReasoning({ ...problem, isCertain, words }, seen, hypotheses, logs)];
}

function rejections({ readings }: JudgedMember): { since: number; count: number } | null {
  const rises = growthOf(readings, 'rejectedConnections');
  const ongoing = recurringCondition(rises, (value) => value > 0, readings.at(-1)?.at ?? 0, 1);
  if (ongoing === null) return null;
  const { since } = ongoing;
  return { since, count: rises.reduce((sum, { from, value }) => sum + (from >= since ? value : 0), 0) };
}

function refusesClients(one: JudgedMember, { logs }: Facts): ProblemOf<Kind>[] {
  const { name: member } = one;
  const counted = rejections(one);
  const found = counted ?? loggedRefusals(logs, member, ['connectionLimit', 'totalLimit', 'throttled']);
  if (found === null) return [];
  const problem = problemOf('refusesClients', {
    member,
    since: found.since,
    value: found.count,
    tone: 'warn',
  });
  // This line may name any host, so it proves nothing about the console's.
  const ofHosts = logs.map((finding): LogFinding => {
    const proves = Boolean(finding.series);
    return finding.cause === 'connectionLimit' ? { ...finding, cause: 'hostLimit', proves } : finding;
  });
  const hypotheses: Hypothesis[] = [
    { cause: 'hostLimit' },
    { cause: 'totalLimit' },
    { cause: 'throttled' },
    { cause: 'openFiles', needsLog: true },
  ];
  const sourced = counted === null ? { ...problem, words: inLog } : problem;
  return [withReasoning(sourced, [connectionLimit(one)], hypotheses, ofHosts)];
}

/** Rejecting a wrong password is the member's job. It is a fault if clients do not try to log in, or none succeeds. */
function refusedLogins(
  { name: member }: JudgedMember,
  facts: Facts,
  hints: readonly Hint[],
): ProblemOf<Kind>[] {
  const { logs, failedLogin } = facts;
  const required = loggedRefusals(logs, member, ['loginRequired']);
  const hint = hints.find((one) => one.member === member);
  const found = hint
    ? { ...hint, count: hint.value }
    : (required ?? loggedRefusals(logs, member, ['wrongCredentials']));
  if (found === null) return [];
  const tone = failedLogin === null && (required !== null || hasNoClients(facts)) ? 'warn' : 'note';
  const problem = problemOf('refusedLogins', { member, since: found.since, value: found.count, tone });
  const words = { why: required === null ? 'wrong' : 'required', ...((required !== null || !hint) && inLog) };
  const hypotheses: Hypothesis[] = [
    { cause: 'wrongCredentials' },
    { cause: 'loginRequired', needsLog: true },
  ];
  return [withReasoning({ ...problem, words }, [], hypotheses, logs)];
}

/** Attempts fail for other reasons while a member starts, takes part in an election, or while requests stall. */
function steadySince({ row, readings }: JudgedMember, { impact }: Facts): number {
  const otherRole = readings.findLast(({ role }) => role !== row.reading?.role);
  return Math.max(row.since, row.starts.at(-1) ?? 0, otherRole?.at ?? 0, lastStallAt(impact.episodes));
}

/** Returns since when the console gets no session on a member that serves. */
function turnedAwaySince(one: JudgedMember, facts: Facts): number | null {
  const { ownSessions, failedLogin, now } = facts;
  const { main, probes } = ownSessions;
  const { failed = null, isOpen = false } = probes.find(({ member }) => member === one.name) ?? {};
  if (failedLogin !== null || isOpen || one.row.sharedAt !== null) return null;
  if (failed === null && main.state !== 'disconnected') return null;
  const steadyAt = steadySince(one, facts);
  if (failed === null) {
    const since = Math.max(main.since, steadyAt);
    return now - since >= mainSessionMs ? since : null;
  }
  const since = Math.max(failed.since, steadyAt);
  const recent = failed.latest.filter((at) => at >= steadyAt);
  // One member rejects a login that another accepts.
  if (failed.isLogin) return main.state === 'connected' && recent.length > 0 ? since : null;
  return recent.length >= attemptsMin.count && recent.at(-1)! - since >= attemptsMin.ms ? since : null;
}

function noSessions(one: JudgedMember, facts: Facts): ProblemOf<Kind>[] {
  const { name: member, contact } = one;
  const since = turnedAwaySince(one, facts);
  if (since === null) return [];
  const { failed } = facts.ownSessions.probes.find((probe) => probe.member === member) ?? {};
  const problem = problemOf('noSessions', { member, since, value: facts.now - since, tone: 'warn' });
  const causes: Cause[] = failed?.isLogin ? ['loginDiffers'] : ['throttled', 'consoleLink', 'paused'];
  const seen = observed('noSession', member, 'session', failed?.latest.at(-1) ?? facts.now, {});
  return [withReasoning(problem, [contact, seen], listed(causes), facts.logs)];
}

const loginHints = ({ trails, now }: Facts) =>
  clientHints(
    trails.filter(
      ({ readings }) =>
        (readings.at(-1)?.failedLogins ?? 0) > 0 || (readings.at(-1)?.failedHandshakes ?? 0) > 0,
    ),
    now,
  );

export const admissionProblems: ProblemDetector<Kind> = (facts) => {
  const { refused } = loginHints(facts);
  return [
    ...clientsAhead(facts),
    ...facts.availability.members.flatMap((one) => [
      ...refusesClients(one, facts),
      ...refusedLogins(one, facts, refused),
    ]),
    ...servingMembers(facts).flatMap((one) => noSessions(one, facts)),
  ];
};

/** The console's own session is evidence, but not against a sign that others are refused. */
export function admissionOf(facts: Facts): CriterionReason {
  const { ownSessions, logs, failedLogin, availability } = facts;
  const { main, probes } = ownSessions;
  const serving = servingMembers(facts);
  if (failedLogin !== null) return 'consoleRefused';
  const { refused, unencrypted } = loginHints(facts);
  if (refused.length > 0 || unencrypted.some(({ value }) => value >= handshakesMin)) return 'loginsRefused';
  const from = othersSince(facts);
  const isRefusing = ({ name, readings }: JudgedMember): boolean =>
    countedRefusals(readings, from) !== null ||
    logs.some(({ member, series }) => member === name && (series?.count ?? 0) >= seriesMin.count) ||
    probes.some(
      ({ member, failed }) => member === name && (failed?.latest.length ?? 0) > 1 && !failed!.isLogin,
    );
  const spread = serving.reduce(
    (sum, { readings }) => sum + (countedRefusals(readings, from, spreadMin.each)?.count ?? 0),
    0,
  );
  if (serving.some(isRefusing) || spread >= spreadMin.all) return 'someRefused';
  if (availability.members.some(({ presence, quietSince }) => presence === 'serving' && quietSince !== null))
    return 'memberUnreached';
  // They may have moved to other members, so this is no problem.
  if (facts.impact.hasLostAllClients === true && !listsAllMembers(availability)) return 'connectionsFell';
  if (main.state === 'connected' || probes.some(({ isOpen }) => isOpen)) return 'sessionOpened';
  return serving.some(({ row }) => (row.reading?.connections ?? 0) > 0)
    ? 'clientsConnected'
    : 'noSessionTried';
}
