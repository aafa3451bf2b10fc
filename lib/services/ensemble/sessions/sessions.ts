import 'server-only';
import { ApiError } from '@/lib/api/errors';
import {
  type SessionResponse,
  type SessionRow,
  sessionPathsMax,
  sessionsShownMax,
  type SessionsResponse,
  type TruncatedPaths,
} from '@/lib/api/sessions';
import { mayWarn } from '@/lib/api/member-facts/reading-costs';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { hostOf } from '@/lib/services/core/command-output/connections';
import type { JoinedSession } from '@/lib/services/core/command-output/join';
import { formatSessionId, parseSessionId } from '@/lib/protocol/session-id';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { isOwnSession } from '@/lib/services/core/databases/own-sessions';
import { visibleSessions, visibleWatches } from './visible-clients';
import { clusterSessions, type SessionReading } from './session-reading';
import { connectionState, hasAllWatchesOf, headOf, isKnownSilent } from './session-state';
import type { WatchReading } from './watch-reading';

function rowOf(
  facts: JoinedSession,
  reading: SessionReading,
  watches: WatchReading | null,
  isOwn: boolean,
  warns: boolean,
): SessionRow {
  const { connection } = facts;
  const id = formatSessionId(facts.id);
  return {
    id,
    state: connectionState(reading, facts),
    address: connection?.address ?? null,
    host: connection === null ? null : hostOf(connection.address),
    member: facts.member,
    timeoutMs: facts.timeoutMs,
    queued: connection?.queued ?? null,
    received: connection?.received ?? null,
    sent: connection?.sent ?? null,
    lastOp: connection?.lastOp ?? null,
    connectedAt: connection?.connectedAt ?? null,
    avgLatencyMs: connection?.latencyMs?.avg ?? null,
    maxLatencyMs: connection?.latencyMs?.max ?? null,
    idleMs: facts.idleMs,
    silent: warns && isKnownSilent(reading, facts),
    expiresAt: facts.expiresAt,
    ephemerals: reading.hasAllEphemerals ? (reading.ephemerals?.get(facts.id)?.length ?? 0) : null,
    watches:
      watches !== null && hasAllWatchesOf(watches, facts.id)
        ? (watches.bySession.get(facts.id)?.length ?? 0)
        : null,
    local: facts.local,
    secure: connection?.secure ?? false,
    own: isOwn,
  };
}

interface Answer {
  readonly watches: WatchReading | null;
  readonly own: string | null;
  /** Whether the reading was recent enough to report a client as silent. */
  readonly warns: boolean;
  readonly response: SessionsResponse;
}

/** Cached, because building the response for ten thousand sessions is slow. */
const answers = new WeakMap<SessionReading, Answer>();

function answerOf(cluster: ClusterSettings, reading: SessionReading): SessionsResponse {
  const watches = visibleWatches(cluster);
  const own = clusterSession(cluster).view().sessionId;
  const last = answers.get(reading);
  const warns = mayWarn(reading.at, clock.now());
  if (last?.watches === watches && last.own === own && last.warns === warns) return last.response;
  const shown = [...reading.sessions.values()].slice(0, sessionsShownMax);
  const response = {
    reading: {
      ...headOf(reading),
      sessions: shown.map((facts) =>
        rowOf(facts, reading, watches, isOwnSession(cluster.id, facts.id), warns),
      ),
      total: reading.sessions.size,
      watchesAt: watches?.at ?? null,
    },
  };
  answers.set(reading, { watches, own, warns, response });
  return response;
}

/** Returns the last reading without querying a member. */
export function lastSessions(cluster: ClusterSettings): SessionsResponse {
  const reading = visibleSessions(cluster);
  return reading === null ? { reading } : answerOf(cluster, reading);
}

export async function readSessions(cluster: ClusterSettings): Promise<SessionsResponse> {
  await clusterSessions(cluster).fresh(clock.now());
  return lastSessions(cluster);
}

function pathsOf(
  cluster: ClusterSettings,
  bySession: ReadonlyMap<bigint, readonly string[]> | null,
  ids: readonly bigint[],
  isComplete: boolean,
): TruncatedPaths | null {
  const all = [...new Set(ids.flatMap((id) => bySession?.get(id) ?? []))];
  if (all.length === 0 && !isComplete) return null;
  const inside = all.map((path) => belowChroot(cluster, path)).filter((path) => path !== null);
  return {
    total: all.length,
    isComplete,
    outside: all.length - inside.length,
    paths: inside.sort().slice(0, sessionPathsMax),
  };
}

/** Returns the ephemerals and watched paths of these sessions. Each is null if none are known, but some may exist. */
export function sessionPaths(
  cluster: ClusterSettings,
  reading: SessionReading | null,
  ids: readonly bigint[],
): Pick<SessionResponse, 'ephemerals' | 'watches' | 'watchesAt'> {
  const watches = visibleWatches(cluster);
  const hasAllWatches =
    watches !== null &&
    (ids.length === 1 ? hasAllWatchesOf(watches, ids[0]!) : watches.coverage === 'complete');
  return {
    ephemerals: reading && pathsOf(cluster, reading.ephemerals, ids, reading.hasAllEphemerals),
    watches: watches && pathsOf(cluster, watches.bySession, ids, hasAllWatches),
    watchesAt: watches?.at ?? null,
  };
}

/** Returns a lookup by unsigned id. It returns null for a session that is not in the reading. */
export function sessionRows(
  cluster: ClusterSettings,
  reading: SessionReading | null,
): (id: bigint) => SessionRow | null {
  const watches = visibleWatches(cluster);
  return (id) => {
    const facts = reading?.sessions.get(id);
    if (reading === null || facts === undefined) return null;
    return rowOf(facts, reading, watches, isOwnSession(cluster.id, id), mayWarn(reading.at, clock.now()));
  };
}

export function requireSessionId(text: string): bigint {
  const parsed = parseSessionId(text);
  if (parsed !== null) return parsed;
  throw new ApiError(
    'BAD_REQUEST',
    `"${text.slice(0, 100)}" is not a valid session id. Use 0x… or a decimal number.`,
  );
}

/** Returns one session from the last reading, without querying a member. */
export function readSession(cluster: ClusterSettings, text: string): SessionResponse {
  const parsed = requireSessionId(text);
  const key = BigInt.asUintN(64, parsed);
  const id = formatSessionId(parsed);
  const reading = visibleSessions(cluster);
  const isOwn = isOwnSession(cluster.id, parsed);
  return {
    id,
    decimal: parsed.toString(),
    own: isOwn,
    head: reading && headOf(reading),
    session: sessionRows(cluster, reading)(key),
    ...sessionPaths(cluster, reading, [key]),
  };
}
