import 'server-only';
import {
  type ReadersQuery,
  type ReadersResponse,
  readersShownMax,
  type ReaderState,
  readerStates,
} from '@/lib/api/readers';
import { hostOf } from '@/lib/services/core/command-output/connections';
import { hasAnswer, ownReadBytesMax, watchesBytes } from '@/lib/api/member-facts/reading-costs';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { formatSessionId } from '@/lib/protocol/session-id';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { clusterConnections, type ConnectionReading } from '@/lib/services/ensemble/sessions/session-reading';
import { headOf } from '@/lib/services/ensemble/sessions/session-state';
import {
  clusterWatchCounts,
  clusterWatchReading,
  type WatchReading,
} from '@/lib/services/ensemble/sessions/watch-reading';
import { clientOf } from './session-clients';

/** Infers which clients have the new value of a znode, from who watched it before and after the change. */

/** Several readings of watches are kept, so that one is from before a change. */
const keptMax = 6;

const recentReadings = perCluster('watchLooks', (_: ClusterSettings) => new Array<WatchReading>());

function keep(cluster: ClusterSettings): readonly WatchReading[] {
  const kept = recentReadings(cluster);
  const newest = clusterWatchReading(cluster).current();
  if (newest !== null && newest.at !== kept.at(-1)?.at) kept.push(newest);
  kept.splice(0, kept.length - keptMax);
  return kept;
}

/** Clients that may still have the old value come first. */
const order: readonly ReaderState[] = ['notified', 'unknown', 'gone', 'again', 'since'];

interface Watchers {
  readonly sessions: ReadonlySet<bigint>;
  /** Every member listed all its watches, so a session that is missing had none. */
  readonly isComplete: boolean;
}

export function readerState(
  before: Watchers,
  after: Watchers,
  session: bigint,
  isGone: boolean,
): ReaderState {
  if (!after.sessions.has(session)) {
    if (isGone) return 'gone';
    return after.isComplete ? 'notified' : 'unknown';
  }
  if (before.sessions.has(session)) return 'again';
  return before.isComplete ? 'since' : 'unknown';
}

export function readersOf(cluster: ClusterSettings, { path, at }: ReadersQuery): ReadersResponse {
  const kept = keep(cluster);
  const changedAt = at ?? Infinity;
  const watchersIn = (reading: WatchReading | null): Watchers => ({
    sessions: new Set(reading?.byPath.get(fromChroot(cluster, path)) ?? []),
    isComplete: reading?.coverage === 'complete',
  });
  const before = kept.findLast((reading) => reading.at <= changedAt) ?? null;
  const newest = kept.at(-1) ?? null;
  const after = newest !== null && newest.at > changedAt ? newest : null;
  const counts = Object.fromEntries(readerStates.map((state) => [state, 0])) as Record<ReaderState, number>;
  const response = {
    path,
    before: before !== null && hasAnswer(before) ? before.at : null,
    beforeSources: [...(before?.sources ?? [])],
    after: after && headOf(after),
    counts,
    readers: [],
  };
  if (after === null || !hasAnswer(after)) return response;
  const connected = clusterConnections(cluster).current();
  const old = watchersIn(before);
  const now = watchersIn(after);
  const readers = [...new Set([...old.sessions, ...now.sessions])].map((id) => {
    const state = readerState(old, now, id, isGone(connected, id, changedAt));
    counts[state] += 1;
    return { session: formatSessionId(id), client: addressOf(cluster, connected, id), state };
  });
  readers.sort((one, other) => order.indexOf(one.state) - order.indexOf(other.state));
  return { ...response, readers: readers.slice(0, readersShownMax) };
}

const isGone = (connected: ConnectionReading | null, id: bigint, changedAt: number): boolean =>
  connected !== null && connected.isWhole && connected.at > changedAt && !connected.connections.has(id);

function addressOf(cluster: ClusterSettings, connected: ConnectionReading | null, id: bigint): string | null {
  const address = connected?.connections.get(id)?.address;
  return address === undefined
    ? (clientOf(cluster.id, formatSessionId(id))?.address ?? null)
    : hostOf(address);
}

/** Reads nothing if the members' replies would be too large. */
export async function readReaders(cluster: ClusterSettings, query: ReadersQuery): Promise<ReadersResponse> {
  keep(cluster);
  const counts = await clusterWatchCounts(cluster).fresh(clock.now());
  if (watchesBytes(counts) <= ownReadBytesMax)
    await Promise.all([
      clusterWatchReading(cluster).fresh(clock.now()),
      clusterConnections(cluster).fresh(clock.now()),
    ]);
  return readersOf(cluster, query);
}
