import 'server-only';
import pMap from 'p-map';
import { ApiError } from '@/lib/api/errors';
import { lockChildrenMax, lockEntriesMax, type LockQueue, type LocksResponse } from '@/lib/api/locks';
import { mayWarn } from '@/lib/api/member-facts/reading-costs';
import { nextSequence } from '@/lib/base/sequence-numbers';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { lockUseOf } from './model/long-waits';
import { nextAfter, type Queue, type QueueEntry } from './model/queue';
import { KeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { requirePath } from '@/lib/services/core/clusters/views';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { readStat } from '@/lib/services/core/clusters/shown-stat';
import { followLock, longWaits } from './lock-monitor';
import { ownersAt } from './owners';
import { readQueues } from './read-queues';
import { shortValue } from './short-value';
import { clusterSessions } from '../sessions/session-reading';
import { hasAllWatchesOf } from '../sessions/session-state';
import { clusterWatchReading } from '../sessions/watch-reading';

function queueView(
  cluster: ClusterSettings,
  path: string,
  queue: Queue,
  values: ReadonlyMap<string, string>,
): LockQueue {
  const now = clock.now();
  const ownerOf = ownersAt(clusterSessions(cluster).current(), now);
  // Watches are not part of a snapshot.
  const watched = isFrozen(cluster) ? null : clusterWatchReading(cluster).current();
  const watches = ({ owner, waitsFor: name, createdAt }: QueueEntry): boolean | null => {
    if (watched === null || owner === null || name === null) return null;
    const seen = watched.byPath.get(fromChroot(cluster, joinPath(path, name)))?.includes(owner) ?? false;
    if (!seen && !hasAllWatchesOf(watched, owner)) return null;
    // A missing watch causes a warning, so report it only for an entry that is older than a recent reading.
    return seen || (mayWarn(watched.at, now) && createdAt !== null && createdAt < watched.at) ? seen : null;
  };
  return {
    family: queue.family,
    kind: queue.kind,
    use: lockUseOf({ path, queue }),
    longWait: longWaits(cluster, now)({ path, queue }),
    entries: queue.entries.map((entry) => {
      return {
        name: entry.name,
        czxid: entry.czxid ?? null,
        ...ownerOf(entry.owner),
        hidden: entry.owner === null,
        value: values.get(entry.name) ?? null,
        createdAt: entry.createdAt ?? 0,
        reads: entry.reads,
        holds: entry.holds,
        waitsFor: entry.waitsFor,
        watches: watches(entry),
        next: nextAfter(queue, entry.name),
      };
    }),
  };
}

/** Values are read only for this many entries at the front of the queues. */
const valuesMax = 50;

async function firstValues(gate: ValueGate, client: ZooKeeperClient, path: string, queues: readonly Queue[]) {
  const names = queues.flatMap(({ entries }) => entries.map(({ name }) => name)).slice(0, valuesMax);
  const values = new Map<string, string>();
  const read = async (name: string): Promise<void> => {
    const at = joinPath(path, name);
    const value = await shortValue(gate, client, at);
    if (value !== null) values.set(name, value);
  };
  await pMap(names, read, { concurrency: 8 });
  return values;
}

export function readLocks(cluster: ClusterSettings, path: string): Promise<LocksResponse> {
  requirePath(path);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const client = session.use();
    const { value: stat } = await readStat(client, path);
    if (stat === null) throw new KeeperError('NONODE', { path });
    if (stat.numChildren > lockChildrenMax) {
      throw new ApiError(
        'TOO_LARGE',
        `${path} has ${stat.numChildren} children; the limit for finding locks is ${lockChildrenMax}.`,
        { path, numChildren: stat.numChildren, limit: lockChildrenMax },
      );
    }
    const at = clock.now();
    const { children } = (await client.getChildren(path)).value;
    const { queues, recognised } = await readQueues(client, path, children, lockEntriesMax);
    if (queues.length > 0) followLock(cluster, path);
    const values = await firstValues(new ValueGate(cluster), client, path, queues);
    return {
      path,
      at,
      children: children.length,
      numbersUsed: nextSequence(stat),
      recognised,
      queues: queues.map((queue) => queueView(cluster, path, queue, values)),
      sessionsAt: clusterSessions(cluster).current()?.at ?? null,
      watchesAt: clusterWatchReading(cluster).current()?.at ?? null,
    };
  });
}
