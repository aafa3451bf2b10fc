import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { HeldLock } from './model/deadlocks';
import { compareSequence, recognise } from './model/names';
import { isOrderedQueue, type Candidate, type Queue, type QueueEntry, queuesOf } from './model/queue';
import { isKeeperError } from '@/lib/protocol/errors';
import { formatZxid } from '@/lib/protocol/zxid';
import { joinPath } from '@/lib/protocol/path';
import { isTooLongList } from '@/lib/services/core/clusters/long-lists';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';

/** A queue's current state. A session reading may be stale, and misses a persistent znode that blocks the queue. */

export interface CurrentQueueState {
  readonly queue: Queue;
  readonly holder: QueueEntry;
  /** Null if the holder is hidden. */
  readonly createdAt: number | null;
}

/** How many unknown znodes ahead of the first known entry are inspected. */
const aheadMax = 3;

/** One list shows all deleted entries, which may be thousands after a stale reading. Null if it is unreadable. */
async function namesBelow(client: ZooKeeperClient, path: string): Promise<ReadonlySet<string> | null> {
  try {
    return new Set((await client.getChildren(path)).value.children);
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return new Set();
    if (isKeeperError(error, 'NOAUTH') || isTooLongList(error)) return null;
    throw error;
  }
}

async function candidateAt(client: ZooKeeperClient, path: string, name: string): Promise<Candidate[]> {
  const stat = await shownStat(client, joinPath(path, name));
  if (stat === null || stat === 'hidden' || stat.numChildren > 0) return [];
  return [{ name, owner: BigInt.asUintN(64, stat.ephemeralOwner), createdAt: Number(stat.ctime) }];
}

/** Removes deleted entries, and adds znodes that are ahead of the first known one. */
async function refreshQueue(client: ZooKeeperClient, { path, queue }: HeldLock): Promise<Queue | undefined> {
  const names = await namesBelow(client, path);
  if (names === null) return queue;
  const entries = queue.entries.filter(({ name }) => names.has(name));
  const first = entries[0];
  if (first === undefined) return undefined;
  const known = new Set(queue.entries.map(({ name }) => name));
  const ahead = [...names]
    .flatMap((name) => (known.has(name) ? [] : (recognise(name) ?? [])))
    .filter((one) => one.family === queue.family && isOrderedQueue(one))
    .filter(({ sequence }) => compareSequence(sequence, first.sequence) < 0)
    .sort((left, right) => compareSequence(left.sequence, right.sequence))
    .slice(0, aheadMax);
  const found = await Promise.all(ahead.map(({ name }) => candidateAt(client, path, name)));
  return queuesOf([...found.flat(), ...entries])[0];
}

/** Returns null if the queue is empty. */
export async function readCurrentQueue(
  client: ZooKeeperClient,
  held: HeldLock,
): Promise<CurrentQueueState | null> {
  const { path } = held;
  let left: Queue | undefined = isOrderedQueue(held.queue) ? await refreshQueue(client, held) : held.queue;
  while (left !== undefined) {
    const holder: QueueEntry | undefined = left.entries[0];
    if (holder === undefined) return null;
    const stat = await shownStat(client, joinPath(path, holder.name));
    if (stat === 'hidden') return { queue: left, holder, createdAt: null };
    if (stat !== null) {
      // Another session may have taken the same name since the reading.
      const current = { owner: BigInt.asUintN(64, stat.ephemeralOwner), czxid: formatZxid(stat.czxid) };
      return { queue: left, holder: { ...holder, ...current }, createdAt: Number(stat.ctime) };
    }
    const names = await namesBelow(client, path);
    left = queuesOf(left.entries.slice(1).filter(({ name }) => names?.has(name) !== false))[0];
  }
  return null;
}
