import 'server-only';
import pMap from 'p-map';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { HeldLock } from './model/deadlocks';
import { compareSequence, recognise } from './model/names';
import { queuesOf, type Candidate, type Queue } from './model/queue';
import { isKeeperError } from '@/lib/protocol/errors';
import { formatZxid } from '@/lib/protocol/zxid';
import { joinPath } from '@/lib/protocol/path';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';

/** Reads the queues below one parent with as few requests as possible. */

const concurrency = 16;

export interface ReadQueues {
  readonly queues: readonly Queue[];
  readonly recognised: number;
  /** The recognised children that are not ephemeral and have children of their own. */
  readonly parents: readonly string[];
}

/** Reads the Stats of the first `max` recognised children. Children deleted in the meantime are omitted. */
export async function readQueues(
  client: ZooKeeperClient,
  path: string,
  names: readonly string[],
  max: number,
): Promise<ReadQueues> {
  const recognised = names
    .map((name) => recognise(name))
    .filter((known) => known !== null)
    .sort((left, right) => compareSequence(left.sequence, right.sequence));
  const wanted = recognised.slice(0, max);
  const candidates: Candidate[] = [];
  const parents: string[] = [];
  const readEntry = async ({ name }: (typeof wanted)[number]): Promise<void> => {
    const stat = await shownStat(client, joinPath(path, name));
    if (stat === null) return;
    if (stat === 'hidden') return void candidates.push({ name, owner: null, createdAt: null });
    const owner = BigInt.asUintN(64, stat.ephemeralOwner);
    if (owner === 0n && stat.numChildren > 0) parents.push(name);
    else candidates.push({ name, owner, createdAt: Number(stat.ctime), czxid: formatZxid(stat.czxid) });
  };
  await pMap(wanted, readEntry, { concurrency });
  return { queues: queuesOf(candidates), recognised: recognised.length, parents };
}

/** Lower limits for locks that are monitored in the background. */
const followed = { childrenMax: 2_000, entriesMax: 50 };

/** Returns the queues below a monitored parent, or none if it is missing, hidden or too large. */
export async function lockQueuesAt(client: ZooKeeperClient, path: string): Promise<HeldLock[]> {
  const stat = await shownStat(client, path);
  if (stat === null || stat === 'hidden' || stat.numChildren > followed.childrenMax) return [];
  try {
    const { children } = (await client.getChildren(path)).value;
    const { queues } = await readQueues(client, path, children, followed.entriesMax);
    return queues.map((queue) => ({ path, queue }));
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH') || isKeeperError(error, 'NONODE')) return [];
    throw error;
  }
}
