import 'server-only';
import type { Coverage, ReadingSource } from '@/lib/api/reading';
import { memberName, type Member } from '@/lib/base/connection-string';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import {
  type ConnectionFacts,
  connectionsFromJson,
  parseCons,
} from '@/lib/services/core/command-output/connections';
import { dumpFromJson, type DumpFacts, parseDump } from '@/lib/services/core/command-output/dump';
import { joinSessions, type JoinedSession } from '@/lib/services/core/command-output/join';
import { isProbeSession } from '@/lib/services/core/latency/own-probes';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { queryMember, type MemberAnswer, type MemberQuery } from '@/lib/services/core/probes/query-member';
import { clusterReading, type SharedReading } from '@/lib/services/core/probes/caches/shared-reading';
import { probedTreeVersion, recentRows } from '@/lib/services/core/trees/tree-version';
import { currentCoverage } from './current-coverage';

/** Reads the sessions of all members, with their connections and ephemerals, only on request. It leaves out the latency probe. */

const connectionsQuery: MemberQuery<ConnectionFacts[]> = {
  words: [{ word: 'cons', read: parseCons }],
  admin: { command: 'connections', read: connectionsFromJson },
};
const dumpQuery: MemberQuery<DumpFacts> = {
  words: [{ word: 'dump', read: parseDump }],
  admin: { command: 'dump', read: dumpFromJson },
};

/** A session that has moved can have a connection on two members, but not from the same port. */
const connectionKeys = (list: readonly ConnectionFacts[]): string[] =>
  list.flatMap(({ sessionId, address }) => (sessionId === null ? [] : `${sessionId} ${address}`));

export interface SessionReading {
  readonly at: number;
  readonly sources: readonly ReadingSource[];
  /** The coverage of the connections. Use `connectionState` to find out whether a session has one. */
  readonly coverage: Coverage;
  /** By unsigned id. */
  readonly sessions: ReadonlyMap<bigint, JoinedSession>;
  /** Server-side paths by owner, or null if no member reported them. */
  readonly ephemerals: ReadonlyMap<bigint, readonly string[]> | null;
  /** A member listed the ephemerals, and its reply was not truncated. */
  readonly hasAllEphemerals: boolean;
  /** In a snapshot, it is unknown whether the clients were connected. */
  readonly isFrozen?: true;
  /** The result of `probedState` when the reading began. */
  readonly state?: string;
}

/** Tries the leader first, because only it knows when sessions expire. Any member can report the rest. */
function dumpOrder(cluster: ClusterSettings): Member[] {
  const leads = new Set(
    clusterProber(cluster)
      .list()
      .filter(({ reading }) => reading?.role === 'leader')
      .map(({ name }) => name),
  );
  const rank = (member: Member) => (leads.has(memberName(member)) ? 0 : 1);
  return [...cluster.members].sort((left, right) => rank(left) - rank(right));
}

async function readDump(
  cluster: ClusterSettings,
): Promise<{ dump: DumpFacts | null; sources: ReadingSource[] }> {
  const failed: ReadingSource[] = [];
  for (const member of dumpOrder(cluster)) {
    const { source, answer } = await queryMember(cluster, member, dumpQuery);
    // Earlier failures are irrelevant once a member has answered.
    if (answer !== null) return { dump: answer, sources: [source] };
    failed.push(source);
  }
  return { dump: null, sources: failed };
}

/** The local sessions are the console's own. The others never expire. */
async function readFrozenSessions(cluster: ClusterSettings): Promise<SessionReading> {
  const { dump, sources } = await readDump(cluster);
  const sessions = joinSessions([], dump).filter(({ local }) => !local);
  return {
    at: clock.now(),
    sources,
    sessions: new Map(sessions.map((session) => [session.id, { ...session, expiresAt: null }])),
    ephemerals: dump?.ephemerals ?? null,
    coverage: dump === null ? 'none' : 'complete',
    hasAllEphemerals: dump !== null && !sources[0]!.truncated,
    isFrozen: true,
  };
}

/** Sessions and ephemerals only change with the zxid. A lost connection only shows in the number of connections. */
const probedState = (cluster: ClusterSettings): string =>
  [probedTreeVersion(cluster), ...recentRows(cluster).map(({ reading }) => reading!.connections)].join();

/** Whether the probes show no change of sessions, ephemerals or connections since the reading. */
export const isStillCurrent = (cluster: ClusterSettings, reading: SessionReading): boolean =>
  reading.state === probedState(cluster);

async function readSessions(cluster: ClusterSettings, withDump: boolean): Promise<SessionReading> {
  if (isFrozen(cluster)) return readFrozenSessions(cluster);
  const at = clock.now();
  const state = probedState(cluster);
  const [connections, { dump, sources }] = await Promise.all([
    Promise.all(cluster.members.map((member) => queryMember(cluster, member, connectionsQuery))),
    withDump ? readDump(cluster) : { dump: null, sources: [] },
  ]);
  const members = connections.map(({ source, answer }) => ({
    member: source.member,
    connections: answer ?? [],
  }));
  const clients = joinSessions(members, dump).filter(({ id }) => !isProbeSession(cluster, id));
  return {
    at,
    state,
    sources: [...connections.map(({ source }) => source), ...sources],
    sessions: new Map(clients.map((session) => [session.id, session])),
    ephemerals: dump?.ephemerals ?? null,
    coverage: await currentCoverage(cluster, connections, connectionKeys),
    hasAllEphemerals: dump !== null && !sources[0]!.truncated,
  };
}

export function clusterSessions(cluster: ClusterSettings): SharedReading<SessionReading> {
  return clusterReading('sessions', cluster, () => readSessions(cluster, true));
}

/** Reads only the sessions that have a connection, for a cluster with too many ephemerals for `dump`. */
export function clusterConnectedSessions(cluster: ClusterSettings): SharedReading<SessionReading> {
  return clusterReading('connectedSessions', cluster, () => readSessions(cluster, false));
}

export interface ConnectionReading {
  readonly at: number;
  /** Whether every member of the ensemble returned a complete list. */
  readonly isWhole: boolean;
  /** By unsigned session id. */
  readonly connections: ReadonlyMap<bigint, ConnectionFacts>;
  /** Each member's whole list, or why it is missing. */
  readonly members: readonly MemberAnswer<ConnectionFacts[]>[];
}

async function readConnections(cluster: ClusterSettings): Promise<ConnectionReading> {
  const at = clock.now();
  const results = await Promise.all(
    cluster.members.map((member) => queryMember(cluster, member, connectionsQuery)),
  );
  const all = results
    .flatMap(({ answer }) => answer ?? [])
    .filter(({ sessionId }) => !isProbeSession(cluster, sessionId));
  return {
    at,
    isWhole: (await currentCoverage(cluster, results, connectionKeys)) === 'complete',
    connections: new Map(
      all.flatMap((facts) => (facts.sessionId === null ? [] : [[facts.sessionId, facts] as const])),
    ),
    members: results,
  };
}

const connectionsEveryMs = 1_000;

/** Reads only the connections, without ephemerals, so that it can run soon after sessions start. */
export function clusterConnections(cluster: ClusterSettings): SharedReading<ConnectionReading> {
  return clusterReading('connections', cluster, () => readConnections(cluster), connectionsEveryMs);
}
