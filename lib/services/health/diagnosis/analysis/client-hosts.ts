import { hostOf } from '@/lib/services/core/command-output/connections';
import type { JoinedSession } from '@/lib/services/core/command-output/join';
import { mainHolder } from './holders';

/** Finds the host that reads a lot, opens short sessions or keeps reconnecting, from connection readings. Pure. */

export interface ClientsSnapshot {
  readonly at: number;
  /** By unsigned id. */
  readonly sessions: ReadonlyMap<
    bigint,
    Pick<JoinedSession, 'connection' | 'member'> & Partial<Pick<JoinedSession, 'expiresAt'>>
  >;
}

/** The host name that represents the console's own session. */
export const ownHost = '';

/** All connections of a host count as one client, except that the console is counted separately. */
const hostFor = (own: bigint | null, session: bigint, address: string): string =>
  session === own ? ownHost : hostOf(address);

/** Requests per second of each host at a member, between the last two readings. */
export function requestRates(
  snapshots: readonly ClientsSnapshot[],
  member: string,
  own: bigint | null,
): Map<string, number> {
  const rates = new Map<string, number>();
  const [before, after] = snapshots.slice(-2);
  if (before === undefined || after === undefined || after.at <= before.at) return rates;
  for (const [id, { connection, member: at }] of after.sessions) {
    if (connection === null || at !== member) continue;
    const was = before.sessions.get(id)?.connection ?? null;
    // The counters of a new connection start at zero.
    const isSame = was !== null && was.address === connection.address;
    const count = (connection.received ?? 0) - (isSame ? (was.received ?? 0) : 0);
    const host = hostFor(own, id, connection.address);
    rates.set(host, (rates.get(host) ?? 0) + (count * 1_000) / (after.at - before.at));
  }
  return rates;
}

/** A session with at most this many requests counts as new. */
const fewRequests = 3;

/** Returns the host with most of the sessions that appear in only one reading. Other sessions are not short-lived. */
export function shortSessionHost(
  snapshots: readonly ClientsSnapshot[],
  member: string,
  own: bigint | null,
): string | null {
  const seen = new Map<string, number>();
  snapshots.slice(0, -1).forEach(({ sessions }, index) => {
    const before = snapshots[index - 1];
    const after = snapshots[index + 1]!;
    for (const [id, { connection, member: at }] of sessions) {
      if (connection === null || at !== member || id === own) continue;
      const isNew =
        before === undefined ? (connection.received ?? 0) <= fewRequests : !before.sessions.has(id);
      const isGone = (after.sessions.get(id)?.connection ?? null) === null;
      const host = hostOf(connection.address);
      if (isNew && isGone) seen.set(host, (seen.get(host) ?? 0) + 1);
    }
  });
  return mainHolder(seen)?.of ?? null;
}

/**
 * How many successive connections a session needs before member restarts cannot explain them: at one member, or at all
 * members together.
 */
const connectionsMin = { atOne: 3, atAll: 4 };

/** Returns the hosts whose sessions keep reconnecting, ordered by the number of such sessions. */
export function reconnectingHosts(snapshots: readonly ClientsSnapshot[]): string[] {
  const addresses = new Map<bigint, Map<string, string>>();
  for (const { sessions } of snapshots)
    for (const [id, { connection, member }] of sessions) {
      if (connection === null) continue;
      addresses.getOrInsert(id, new Map()).set(connection.address, member ?? '');
    }
  const counts = new Map<string, number>();
  for (const known of addresses.values()) {
    const members = [...known.values()];
    const atOne = Math.max(...members.map((member) => members.filter((other) => other === member).length));
    if (atOne < connectionsMin.atOne && known.size < connectionsMin.atAll) continue;
    const host = hostOf([...known.keys()].at(-1)!);
    counts.set(host, (counts.get(host) ?? 0) + 1);
  }
  return [...counts].sort(([, left], [, right]) => right - left).map(([host]) => host);
}

/** More such sessions belong to a member that the console does not read. */
const unseenMax = 2;
const unseenReadings = 3;

/**
 * Returns a session that the leader keeps renewing, although no reading finds its connection. A client that is
 * disconnected right after each reconnect looks like that. The host is known if an earlier reading had a connection.
 */
export function unseenSession(
  snapshots: readonly ClientsSnapshot[],
): { id: bigint; host: string | null } | null {
  const last = snapshots.slice(-unseenReadings);
  if (last.length < unseenReadings) return null;
  const ids = [...last[0]!.sessions.keys()].filter((id) =>
    last.every(({ sessions }, index) => {
      const { connection, expiresAt } = sessions.get(id) ?? {};
      return connection === null && (expiresAt ?? 0) > (last[index - 1]?.sessions.get(id)?.expiresAt ?? 0);
    }),
  );
  const [id] = ids;
  if (id === undefined || ids.length > unseenMax) return null;
  const [address] = snapshots.flatMap(({ sessions }) => sessions.get(id)?.connection?.address ?? []);
  return { id, host: address === undefined ? null : hostOf(address) };
}
