import type { SessionFacts } from '@/lib/services/core/command-output/join';

/** Which client writes, judged by readings of all connections. Pure. */

export interface ConnectionLook {
  readonly at: number;
  /** By unsigned id. */
  readonly sessions: ReadonlyMap<bigint, Pick<SessionFacts, 'connection'>>;
}

export interface Writer {
  readonly session: bigint;
  /** `host:port` */
  readonly address: string;
  /** Requests of any kind; null where it was seen only once. */
  readonly perSecond: number | null;
  /** One of its writes made a transaction that is known to be of the znode. */
  readonly isCertain: boolean;
}

/** Operations that write, as Apache's and the bundled server (four letters) and ClickHouse Keeper name them. */
const writes = /^(CREA|DELE|SETD|SETA|MULT|Create|Remove|Set|Multi)/;
/** Without a known transaction, the first writer must send so many times what the next one sends. */
const clearlyTimes = 2;

function perSecondOf(looks: readonly ConnectionLook[], session: bigint): number | null {
  const seen = looks.flatMap(({ at, sessions }) => {
    const connection = sessions.get(session)?.connection ?? null;
    const received = connection?.received ?? null;
    return connection === null || received === null ? [] : [{ at, connection, received }];
  });
  const [first, last] = [seen[0], seen.at(-1)];
  if (first === undefined || last === undefined || last.at <= first.at) return null;
  // A new connection counts from zero.
  if (first.connection.connectedAt !== last.connection.connectedAt) return null;
  return Math.max(0, last.received - first.received) / ((last.at - first.at) / 1_000);
}

/** `zxids` are transactions of the znode in question, and `own` is the console's session. */
export function writerOf(
  looks: readonly ConnectionLook[],
  zxids: ReadonlySet<bigint>,
  own: bigint | null,
): Writer | null {
  const found = new Map<bigint, Writer>();
  for (const { sessions } of looks) {
    for (const [session, { connection }] of sessions) {
      if (session === own || connection === null || !writes.test(connection.lastOp ?? '')) continue;
      const isCertain =
        found.get(session)?.isCertain === true ||
        (connection.lastZxid !== null && zxids.has(connection.lastZxid));
      found.set(session, {
        session,
        address: connection.address,
        isCertain,
        perSecond: perSecondOf(looks, session),
      });
    }
  }
  const all = [...found.values()].sort((left, right) => (right.perSecond ?? 0) - (left.perSecond ?? 0));
  const certain = all.find(({ isCertain }) => isCertain);
  if (certain !== undefined) return certain;
  const [most, next] = all;
  if (most === undefined || (most.perSecond ?? 0) === 0) return null;
  return (next?.perSecond ?? 0) * clearlyTimes > most.perSecond! ? null : most;
}
