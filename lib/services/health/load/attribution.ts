import { clientHost } from '@/lib/api/member-facts/client-host';
import { formatSessionId } from '@/lib/protocol/session-id';
import type { ConnectionFacts } from '@/lib/services/core/command-output/connections';
import type { NamespaceCounts } from '@/lib/services/core/command-output/namespace-reads';
import { mergeEntries, type LoadEntry, type MemberGap } from './periods';

/** Finds who and what caused the requests between two readings of the members' counters. Pure. */

export interface ConnectionList {
  readonly connections: readonly Pick<
    ConnectionFacts,
    'address' | 'sessionId' | 'connectedAt' | 'received'
  >[];
  /** False if the reply was truncated. */
  readonly isWhole: boolean;
}

/** The part of a member's list that the next one is compared with. */
export interface ConnectionCounts {
  readonly received: ReadonlyMap<string, number>;
  /** A connection that is not listed is new if it began at this time or later, by the member's clock. */
  readonly newFrom: number;
}

type Connection = ConnectionList['connections'][number];

/** A session that reconnects gets a new counter. `join` makes a copy, which does not keep the reply in memory. */
const keyOf = ({ address, sessionId, connectedAt }: Connection): string =>
  [address, sessionId, connectedAt].join(' ');

export function countsOf({ connections, isWhole }: ConnectionList): ConnectionCounts {
  const open = connections.filter(({ sessionId, received }) => sessionId !== null && received !== null);
  return {
    received: new Map(open.map((one) => [keyOf(one), one.received!])),
    newFrom: isWhole ? open.reduce((last, one) => Math.max(last, one.connectedAt ?? 0), 0) : Infinity,
  };
}

/** After `crst`, both the new value and its increase are at most the true number. */
function requestsOf(before: ConnectionCounts, connection: Connection): number {
  const was = before.received.get(keyOf(connection));
  const is = connection.received ?? 0;
  // An old connection that was not listed suggests a load balancer in front of several members.
  if (was === undefined) return (connection.connectedAt ?? 0) >= before.newFrom ? is : 0;
  return is < was ? is : is - was;
}

/** Returns the requests by host, the most first. Those of connections that have closed are unknown. */
export function requestsByClient(
  before: ReadonlyMap<string, ConnectionCounts>,
  after: ReadonlyMap<string, ConnectionList>,
  isOwn: (session: bigint) => boolean,
): LoadEntry[] {
  const entries: LoadEntry[] = [];
  for (const [member, { connections }] of after) {
    const counts = before.get(member);
    if (counts === undefined) continue;
    for (const connection of connections) {
      const { address, sessionId } = connection;
      if (sessionId === null || isOwn(sessionId)) continue;
      const count = requestsOf(counts, connection);
      if (count > 0)
        entries.push({ name: clientHost(address), count, sessions: [[formatSessionId(sessionId), count]] });
    }
  }
  return mergeEntries(entries);
}

export interface MemberNamespaces extends NamespaceCounts {
  readonly isLeader: boolean;
  /** False if the reply may have been truncated, so that a missing name does not mean zero. */
  readonly isWhole: boolean;
  /** When the member started, by the console's clock. */
  readonly startedAt: number;
  readonly at: number;
}

type Counts = ReadonlyMap<string, number>;

/** A member that starts replays its log, and counts those writes again. */
function wasReset(before: MemberNamespaces, after: MemberNamespaces): boolean {
  const fell = (was: Counts, is: Counts) =>
    [...was].some(([name, count]) => (is.get(name) ?? (after.isWhole ? 0 : count)) < count);
  return after.startedAt > before.at || fell(before.reads, after.reads) || fell(before.writes, after.writes);
}

function increases(before: MemberNamespaces, after: MemberNamespaces, of: keyof NamespaceCounts) {
  return [...after[of]].map(([name, count]) => ({
    name,
    count: count - (before[of].get(name) ?? (before.isWhole ? 0 : count)),
  }));
}

/** Returns the reads and writes by top-level znode, or null if no member has two readings that can be compared. */
export function requestsByNamespace(
  before: ReadonlyMap<string, MemberNamespaces>,
  after: ReadonlyMap<string, MemberNamespaces>,
): { readonly entries: LoadEntry[] | null; readonly gaps: MemberGap[] } {
  const gaps: MemberGap[] = [];
  const pairs = [...after].flatMap(([member, is]) => {
    const was = before.get(member);
    if (was !== undefined && !wasReset(was, is)) return [{ was, is }];
    if (was !== undefined) gaps.push([member, 'reset']);
    return [];
  });
  // Every member applies every write, and the leader never has to catch up.
  const writer = pairs.find(({ is }) => is.isLeader) ?? pairs[0];
  if (writer === undefined) return { entries: null, gaps };
  const reads = pairs.flatMap(({ was, is }) => increases(was, is, 'reads'));
  const writes = increases(writer.was, writer.is, 'writes').map((one) => ({ ...one, writes: one.count }));
  return { entries: mergeEntries([...reads, ...writes]), gaps };
}
