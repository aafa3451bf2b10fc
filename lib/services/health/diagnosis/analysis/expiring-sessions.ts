import type { Problem, ProblemOf } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { lastStallAt, type Episode } from '@/lib/services/core/probes/impact/episodes';
import type { Interval } from '@/lib/services/core/probes/readings/intervals';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { observed } from '@/lib/services/core/probes/quorum/observations';
import { withReasoning, type LogFinding } from '../evidence/candidates';
import { isStillRecurring, recentRises } from './client-hints';
import { mainHolder } from './holders';
import type { SessionEnding } from './session-endings';

/** Finds sessions that keep expiring. The members count them, and the console's readings show whose they are. Pure. */

const windowMs = 10 * minuteMs;
const occasionsMin = 3;
/** After one outage, sessions expire over the length of the longest timeout, which is 40 s by default. */
const unnamedSpanMs = 45_000;
/** How long the console looks at sessions after a single expiry, and after one of several. */
const followedMs = { single: minuteMs, several: 5 * minuteMs };

/** Sessions that expire while requests pile up, or just afterwards, are not their clients' failure. */
function expiriesOf(
  trails: readonly MemberTrail[],
  now: number,
  episodes: readonly Episode[] = [],
): Interval[] {
  const all = recentRises(trails, 'expiredSessions', now - windowMs);
  const from = lastStallAt(episodes) + minuteMs;
  return all.filter(({ to }) => to > from);
}

const sumOf = (intervals: readonly Interval[]): number =>
  intervals.reduce((sum, { value }) => sum + value, 0);

/** Whether the next expiry is likely enough to justify reading the sessions. */
export function expectsExpiries(trails: readonly MemberTrail[], now: number): boolean {
  const expiries = expiriesOf(trails, now);
  const last = expiries.at(-1);
  return last !== undefined && now - last.to <= followedMs[expiries.length > 1 ? 'several' : 'single'];
}

/** Whether a session was opened after another one had ended. Clients that fail together do not keep failing. */
const areSuccessive = (endings: readonly SessionEnding[]): boolean =>
  endings.some(({ firstSeenAt }) => firstSeenAt > Math.min(...endings.map(({ aliveAt }) => aliveAt)));

interface Suspect {
  readonly host: string;
  readonly endings: readonly SessionEnding[];
  readonly isCertain: boolean;
}

/** A session that was active when last seen may have been closed. It counts only if nothing else explains the expiries. */
function suspectOf(
  all: readonly SessionEnding[],
  expiries: readonly Interval[],
  readAt: number,
): Suspect | null {
  const coincides = ({ aliveAt, goneAt }: SessionEnding) =>
    expiries.some(({ from, to }) => from < goneAt && to > aliveAt);
  // The counter may not include the newest endings yet.
  const endings = all.filter(
    (one) => one.goneAt > expiries[0]!.from && (one.goneAt <= readAt || coincides(one)),
  );
  const hosts = [...Map.groupBy(endings, ({ host }) => host)].map(([host, own]) => ({ host, own }));
  const [proven] = hosts
    .map(({ host, own }) => ({ host, endings: own.filter((one) => one.wasSilent && coincides(one)) }))
    .filter((one) => areSuccessive(one.endings))
    .sort((left, right) => right.endings.length - left.endings.length);
  if (proven !== undefined) return { ...proven, isCertain: true };
  const total = sumOf(expiries);
  const possible = hosts.filter(({ own }) => own.length <= total && own.every(coincides));
  const likely = possible.filter(({ own }) => areSuccessive(own));
  if (likely.length !== 1) return null;
  const { host, own } = likely[0]!;
  const explained = sumOf(expiries.filter(({ to }) => to > own[0]!.aliveAt));
  const others = possible.reduce((sum, one) => sum + (one.host === host ? 0 : one.own.length), 0);
  return own.length >= explained / 2 && own.length > others ? { host, endings: own, isCertain: false } : null;
}

function originOf({ host, endings, isCertain }: Suspect): Problem['origin'] {
  const parents = Map.groupBy(
    endings.flatMap(({ parent }) => parent ?? []),
    (parent) => parent,
  );
  const main = mainHolder(new Map([...parents].map(([parent, all]) => [parent, all.length])));
  return {
    place: main && { path: main.of, count: main.count, watches: null },
    client: { address: host, session: null, count: endings.length, isCertain },
  };
}

/** The part of `Facts` that is needed here. Importing that type would be circular, because its readers import this file. */
interface ExpiryFacts {
  readonly now: number;
  readonly trails: readonly MemberTrail[];
  readonly clients: { readonly endings: readonly SessionEnding[] };
  readonly logs: readonly LogFinding[];
  readonly impact: { readonly episodes: readonly Episode[] };
}

export function expiringSessions({
  trails,
  now,
  clients,
  logs,
  impact,
}: ExpiryFacts): ProblemOf<'expiringSessions'>[] {
  const expiries = expiriesOf(trails, now, impact.episodes);
  if (expiries.length < occasionsMin || !isStillRecurring(expiries, now)) return [];
  const first = expiries[0]!;
  const last = expiries.at(-1)!;
  const readAt = Math.max(...trails.map(({ readings }) => readings.at(-1)?.at ?? 0));
  const suspect = suspectOf(clients.endings, expiries, readAt);
  if (suspect === null && last.from - first.to < unnamedSpanMs) return [];
  const value = sumOf(expiries);
  const problem: ProblemOf<'expiringSessions'> = {
    kind: 'expiringSessions',
    // Among many clients, some always end without closing their sessions.
    tone: suspect === null ? 'note' : 'warn',
    member: null,
    since: first.from,
    value,
    against: readAt - first.from,
    isCertain: suspect?.isCertain ?? true,
    ...(suspect !== null && { origin: originOf(suspect) }),
  };
  const ended =
    suspect &&
    observed('sessionsEnded', null, 'cons', suspect.endings.at(-1)!.goneAt, {
      host: suspect.host,
      count: suspect.endings.length,
      silent: suspect.isCertain ? 'yes' : 'no',
    });
  const causes = ['clientPauses', 'clientExits', 'clientNetwork'] as const;
  const evidence = [observed('expiredSessions', null, 'mntr', last.to, { count: value }), ended];
  const hypotheses = causes.map((cause) => ({ cause }));
  return [withReasoning(problem, evidence, hypotheses, logs)];
}
