import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { HeldLock } from './model/deadlocks';
import { compareSequence, recognise } from './model/names';
import { isLine, type Candidate, type Queue, type QueueEntry, queuesOf } from './model/queue';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import { isTooLongList } from '@/lib/services/core/clusters/long-lists';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';

/**
 * A queue as it is now. A reading of sessions may be old, and it lacks what no session owns: a persistent znode in the place of a
 * holder, for which all others wait.
 */

export interface Standing {
  readonly queue: Queue;
  readonly holder: QueueEntry;
  /** Null where it is hidden. */
  readonly createdAt: number | null;
}

/** Znodes ahead of the first one known, of which so many are looked at. */
const aheadMax = 3;

/** One list tells all that are gone: since an old reading that may be thousands. Null where it cannot be read. */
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

/** Without those that left, and with what stands ahead of the first. */
async function inLineNow(client: ZooKeeperClient, { path, queue }: HeldLock): Promise<Queue | undefined> {
  const names = await namesBelow(client, path);
  if (names === null) return queue;
  const entries = queue.entries.filter(({ name }) => names.has(name));
  const first = entries[0];
  if (first === undefined) return undefined;
  const known = new Set(queue.entries.map(({ name }) => name));
  const ahead = [...names]
    .flatMap((name) => (known.has(name) ? [] : (recognise(name) ?? [])))
    .filter((one) => one.family === queue.family && isLine(one))
    .filter(({ sequence }) => compareSequence(sequence, first.sequence) < 0)
    .sort((left, right) => compareSequence(left.sequence, right.sequence))
    .slice(0, aheadMax);
  const found = await Promise.all(ahead.map(({ name }) => candidateAt(client, path, name)));
  return queuesOf([...found.flat(), ...entries])[0];
}

/** Null where nobody is left in line. */
export async function standing(client: ZooKeeperClient, held: HeldLock): Promise<Standing | null> {
  const { path } = held;
  let left: Queue | undefined = isLine(held.queue) ? await inLineNow(client, held) : held.queue;
  while (left !== undefined) {
    const holder: QueueEntry | undefined = left.entries[0];
    if (holder === undefined) return null;
    const stat = await shownStat(client, joinPath(path, holder.name));
    if (stat !== null)
      return { queue: left, holder, createdAt: stat === 'hidden' ? null : Number(stat.ctime) };
    const names = await namesBelow(client, path);
    left = queuesOf(left.entries.slice(1).filter(({ name }) => names?.has(name) !== false))[0];
  }
  return null;
}
