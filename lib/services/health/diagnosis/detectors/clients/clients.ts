import type { Problem, ProblemOf, ProblemOrigin } from '@/lib/api/problems';
import { minuteMs } from '@/lib/base/duration';
import { formatSessionId } from '@/lib/protocol/session-id';
import { lastStallAt } from '@/lib/services/core/probes/impact/episodes';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { observed } from '@/lib/services/core/probes/quorum/observations';
import { withReasoning } from '../../evidence/candidates';
import { listed } from '../members/hypotheses';
import { clientHints, steadySince, type ClientHints, type Hint } from '../../analysis/client-hints';
import {
  ownHost,
  shortSessionHost,
  requestRates,
  reconnectingHosts,
  unseenSession,
  type ClientsSnapshot,
} from '../../analysis/client-hosts';
import { evidenceOf } from '../../evidence/evidence';
import type { Facts, ProblemDetector } from '../../facts/facts';
import { heavyNamespace, mostReadZnode, type HeavyNamespace } from '../../origins/heavy-reads';
import { averagesOf } from '@/lib/services/core/probes/readings/intervals';

/** Diagnoses clients that are expensive or cannot keep their connection: which host, how often, and where. Pure. */

type Kind = 'heavyReads' | 'passingSessions' | 'breakingConnections' | 'failedHandshakes';

/** Other clients notice requests that take longer. */
const slowMs = 100;

/** The problem is a warning only if other clients have to wait. */
function toneAt({ trails }: Facts, member: string): Problem['tone'] {
  const readings: readonly ProbeReading[] = trails.find(({ name }) => name === member)?.readings ?? [];
  const latest = readings.slice(-3);
  const times = [
    ...averagesOf(latest, 'readSumMs', 'readCount'),
    ...averagesOf(latest, 'updateSumMs', 'updateCount'),
  ];
  return times.some(({ value }) => value >= slowMs) ? 'warn' : 'note';
}

/** A host can be the reader if its request rate reaches this share of the reads. Other clients may read too. */
const readerShare = 0.6;

/** Returns the only host that sends enough requests to explain the reads, or null if none or several do. */
function readerOf({ clients }: Facts, member: string, readsPerSecond: number): string | null {
  const candidates = [...requestRates(clients.snapshots, member, clients.ownSession)].filter(
    ([, rate]) => rate >= readsPerSecond * readerShare,
  );
  return candidates.length === 1 ? candidates[0]![0] : null;
}

const clientView = (host: string | null, count: number): NonNullable<Problem['origin']>['client'] =>
  host === null || host === ownHost ? null : { address: host, session: null, count, isCertain: true };

const whoIs = (host: string | null): string =>
  host === null ? 'unknown' : host === ownHost ? 'console' : 'client';

const rateSeen = (what: 'bytes' | 'sessions', member: string, perSecond: number, at: number) =>
  evidenceOf([observed('rate', member, 'mntr', at, { what, count: Math.round(perSecond) })]);

/** Returns null until the top-level znode has been searched. */
function heavyAt(facts: Facts, { member, since }: Hint, heavy: HeavyNamespace): ProblemOf<Kind> | null {
  const below = facts.clients.large.get(heavy.name);
  if (below === undefined) return null;
  const { bytesPerSecond } = heavy;
  const znode = mostReadZnode(heavy, below);
  const times = znode === null ? heavy.readsPerSecond : bytesPerSecond / znode.bytes;
  const host = readerOf(facts, member, times);
  const path = znode?.path ?? below.top;
  return {
    kind: 'heavyReads',
    tone: toneAt(facts, member),
    member,
    since,
    value: bytesPerSecond,
    against: znode?.bytes ?? null,
    isCertain: true,
    evidence: rateSeen('bytes', member, bytesPerSecond, facts.now),
    words: { what: znode?.what ?? (path === null ? 'some' : 'below'), who: whoIs(host) },
    origin: {
      place: path === null ? null : { path, count: times, watches: null },
      client: clientView(host, times),
    },
  };
}

type FromHints = (facts: Facts, hints: ClientHints) => ProblemOf<Kind>[];

const heavyReads: FromHints = (facts, { heavy: hints }) =>
  hints.flatMap((hint) => {
    const heavy = heavyNamespace(facts.clients.namespaces, hint.member);
    return (heavy && heavyAt(facts, hint, heavy)) ?? [];
  });

/** Many clients that start at once may briefly cause short-lived sessions. */
const shortLivedMs = 15_000;
/** Sessions per second that justify an alert. Each session costs two writes. */
const warnRate = 20;

const passingSessions: FromHints = (facts, { shortLived: hints }) =>
  hints.flatMap(({ member, since, value }): ProblemOf<Kind>[] => {
    if (facts.now - since < shortLivedMs) return [];
    const { snapshots, ownSession: own } = facts.clients;
    const host = shortSessionHost(snapshots, member, own);
    return [
      {
        kind: 'passingSessions',
        member,
        since,
        value,
        against: null,
        isCertain: true,
        tone: value >= warnRate ? 'warn' : toneAt(facts, member),
        evidence: rateSeen('sessions', member, value, facts.now),
        words: { who: whoIs(host) },
        origin: { place: null, client: clientView(host, value) },
      },
    ];
  });

function reconnectingClient(snapshots: readonly ClientsSnapshot[], count: number): ProblemOrigin['client'] {
  const [host] = reconnectingHosts(snapshots);
  if (host !== undefined) return clientView(host, count);
  const unseen = unseenSession(snapshots);
  const session = unseen && formatSessionId(unseen.id);
  return session === null ? null : { address: unseen!.host ?? session, session, count, isCertain: false };
}

/** Unless a client was seen to reconnect, there must be this many reconnects a minute, for this long. */
const unnamed = { count: 10, forMs: 45_000 };

/** The clients of a restarting member reconnect once. A client that is disconnected at once may never be seen. */
const breakingConnections: FromHints = (
  { trails, impact, clients, answerLimit, now, logs },
  { reconnecting },
) => {
  // Clients reconnect when their requests get no reply.
  if (reconnecting.length === 0 || now - lastStallAt(impact.episodes) <= minuteMs) return [];
  const since = Math.min(...reconnecting.map((hint) => hint.since));
  const value = reconnecting.reduce((sum, hint) => sum + hint.value, 0);
  const isRare = reconnecting.some(({ member }) => member === '');
  const client = reconnectingClient(
    clients.snapshots.filter(({ at }) => !isRare || at >= since),
    value,
  );
  const lastedMs = now - Math.max(since, steadySince(trails));
  const isProven = client?.isCertain === true;
  if (!isProven && (value < unnamed.count || lastedMs < unnamed.forMs)) return [];
  const largest = Math.max(...trails.map(({ readings }) => readings.at(-1)?.largestAnswer ?? 0));
  const isLarge = largest >= answerLimit;
  const problem: ProblemOf<Kind> = {
    kind: 'breakingConnections',
    tone: client === null ? 'note' : 'warn',
    member: null,
    since,
    value,
    against: null,
    isCertain: client === null || isProven,
    words: { why: isLarge ? 'answer' : 'request' },
    origin: { place: null, client },
  };
  const evidence = [
    observed('reconnects', null, 'mntr', now, { count: value }),
    client &&
      observed('sameSession', null, 'cons', clients.snapshots.at(-1)!.at, {
        client: client.address,
        seen: isProven ? 'yes' : 'no',
      }),
    isLarge ? observed('largestResponse', null, 'mntr', now, { bytes: largest }) : null,
  ];
  const causes = ['largeRequest', 'largeResponse', 'clientNetwork', 'clientPauses'] as const;
  return [withReasoning(problem, evidence, listed(causes), logs)];
};

/** Per minute. Health checks that only open a connection fail less often. */
export const handshakesMin = 20;

const failedHandshakes: FromHints = (_, { unencrypted }) =>
  unencrypted.flatMap(({ member, since, value }): ProblemOf<Kind>[] => {
    if (value < handshakesMin) return [];
    const problem = { kind: 'failedHandshakes', tone: 'note', member, since, value } as const;
    return [{ ...problem, against: null, isCertain: true }];
  });

export const clientProblems: ProblemDetector<Kind> = (facts) => {
  const hints = clientHints(facts.trails, facts.now);
  const found = [heavyReads, passingSessions, breakingConnections, failedHandshakes];
  return found.flatMap((detect) => detect(facts, hints));
};

/** A slow member sends the alert and names the busiest client, so an expensive client there only adds details. */
export function withOneLoadAlert(problems: readonly Problem[]): readonly Problem[] {
  const isSlow = (name: string | null) =>
    problems.some(({ kind, member }) => member === name && (kind === 'slowReads' || kind === 'slowWrites'));
  return problems.map((one) =>
    one.kind === 'heavyReads' && isSlow(one.member) ? { ...one, tone: 'note' } : one,
  );
}

/** Adds the client that keeps reading a znode to the problem that reports its size. */
export function withReaders(problems: readonly Problem[]): Problem[] {
  const readers = new Map(
    problems.flatMap(({ kind, origin }) =>
      kind === 'heavyReads' && origin?.place ? [[origin.place.path, origin.client] as const] : [],
    ),
  );
  return problems.map((problem) => {
    const { place } = problem.origin ?? { place: null };
    const client = problem.kind === 'answerNearLimit' && place !== null ? readers.get(place.path) : null;
    return client ? { ...problem, origin: { place, client } } : problem;
  });
}

/** Rewords a problem of one client for a viewer who may not see that client. */
export const withoutClient = (problem: Problem, seen: { readonly client: boolean }): Problem =>
  seen.client ? problem : { ...problem, words: { ...problem.words, who: 'unknown' } };

/** The `against` of heavy reads is the size of the znode, so it is hidden with the znode. */
export function withoutReadZnode(
  problem: Problem,
  seen: { readonly place: boolean; readonly client: boolean },
): Problem {
  const known = withoutClient(problem, seen);
  return seen.place ? known : { ...known, against: null, words: { ...known.words, what: 'some' } };
}
