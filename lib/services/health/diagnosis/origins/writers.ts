import type { JoinedSession } from '@/lib/services/core/command-output/join';

/** Identifies the client that writes a znode, from readings of all connections. Pure. */

export interface ConnectionsSnapshot {
  readonly at: number;
  /** By unsigned id. */
  readonly sessions: ReadonlyMap<bigint, Pick<JoinedSession, 'connection'>>;
}

export interface Writer {
  readonly session: bigint;
  /** `host:port` */
  readonly address: string;
  /** The rate of all its requests, or null if it was seen only once. */
  readonly perSecond: number | null;
  /** One of its writes has the zxid of a known change of the znode. */
  readonly isCertain: boolean;
}

/** The names of write operations in Apache's and the bundled server (four letters), and in ClickHouse Keeper. */
const writes = /^(CREA|DELE|SETD|SETA|MULT|Create|Remove|Set|Multi)/;
/** Without a matching zxid, the top writer must send this many times more than the next one. */
const leadFactor = 2;

function perSecondOf(snapshots: readonly ConnectionsSnapshot[], session: bigint): number | null {
  const seen = snapshots.flatMap(({ at, sessions }) => {
    const connection = sessions.get(session)?.connection ?? null;
    const received = connection?.received ?? null;
    return connection === null || received === null ? [] : [{ at, connection, received }];
  });
  const first = seen[0];
  const last = seen.at(-1);
  if (first === undefined || last === undefined || last.at <= first.at) return null;
  // The counters of a new connection start at zero.
  if (first.connection.connectedAt !== last.connection.connectedAt) return null;
  return Math.max(0, last.received - first.received) / ((last.at - first.at) / 1_000);
}

/** `zxids` are the znode's transactions, and `own` is the console's session. */
export function writerOf(
  snapshots: readonly ConnectionsSnapshot[],
  zxids: ReadonlySet<bigint>,
  own: bigint | null,
): Writer | null {
  const found = new Map<bigint, Writer>();
  for (const { sessions } of snapshots) {
    for (const [session, { connection }] of sessions) {
      if (session === own || connection === null || !writes.test(connection.lastOp ?? '')) continue;
      const isCertain =
        found.get(session)?.isCertain === true ||
        (connection.lastZxid !== null && zxids.has(connection.lastZxid));
      found.set(session, {
        session,
        address: connection.address,
        isCertain,
        perSecond: perSecondOf(snapshots, session),
      });
    }
  }
  const all = [...found.values()].sort((left, right) => (right.perSecond ?? 0) - (left.perSecond ?? 0));
  const certain = all.find(({ isCertain }) => isCertain);
  if (certain !== undefined) return certain;
  const [most, next] = all;
  if (most === undefined || (most.perSecond ?? 0) === 0) return null;
  return (next?.perSecond ?? 0) * leadFactor > most.perSecond! ? null : most;
}
