import type { ConnectionFacts } from './connections';
import type { DumpFacts } from './dump';

/** One session, merged from all command outputs. */
export interface JoinedSession {
  /** Unsigned. */
  readonly id: bigint;
  /** Null if the client is disconnected, or is connected to a member that did not answer. */
  readonly connection: ConnectionFacts | null;
  readonly member: string | null;
  readonly timeoutMs: number | null;
  readonly expiresAt: number | null;
  readonly local: boolean;
  /** The time from its last reply to the member's newest reply to any client. This is a lower bound. */
  readonly idleMs: number | null;
}

/** Whether the client looks dead. A live client pings within a third of its timeout, or half at the latest. */
export function isSilent({ idleMs, timeoutMs }: Pick<JoinedSession, 'idleMs' | 'timeoutMs'>): boolean {
  return idleMs !== null && timeoutMs !== null && idleMs > timeoutMs / 2;
}

export interface MemberConnections {
  readonly member: string;
  readonly connections: readonly ConnectionFacts[];
}

export function joinSessions(members: readonly MemberConnections[], dump: DumpFacts | null): JoinedSession[] {
  const found = new Map<bigint, JoinedSession>();
  for (const { member, connections } of members) {
    const newest = connections.reduce((most, { answeredMs }) => Math.max(most, answeredMs ?? 0), 0);
    for (const connection of connections) {
      const id = connection.sessionId;
      if (id === null) continue;
      const other = found.get(id)?.connection;
      // A session that moved may still have its old connection on the member it left.
      if (other !== undefined && other !== null && (other.connectedAt ?? 0) > (connection.connectedAt ?? 0))
        continue;
      const dumped = dump?.sessions.get(id);
      found.set(id, {
        id,
        connection,
        member,
        timeoutMs: connection.timeoutMs ?? dumped?.timeoutMs ?? null,
        expiresAt: dumped?.expiresAt ?? null,
        local: dumped?.local ?? false,
        idleMs: connection.answeredMs === null ? null : newest - connection.answeredMs,
      });
    }
  }
  const known = new Set([...(dump?.sessions.keys() ?? []), ...(dump?.ephemerals.keys() ?? [])]);
  for (const id of known) {
    if (found.has(id)) continue;
    const dumped = dump?.sessions.get(id);
    found.set(id, {
      id,
      connection: null,
      member: null,
      timeoutMs: dumped?.timeoutMs ?? null,
      expiresAt: dumped?.expiresAt ?? null,
      local: dumped?.local ?? false,
      idleMs: null,
    });
  }
  return [...found.values()];
}
