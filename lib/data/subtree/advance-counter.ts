import { nextSequence } from '@/lib/base/sequence-numbers';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, type Stat } from '@/lib/protocol/data';
import { isKeeperError, KeeperError } from '@/lib/protocol/errors';
import type { MultiOp } from '@/lib/protocol/multi';
import { joinPath } from '@/lib/protocol/path';
import { createFlags } from '@/lib/protocol/proto';
import type { Pacer } from './pace';

/**
 * Advances a sequence counter. ZooKeeper has no request for that, so each transaction creates and deletes one child many
 * times. No client can read that child, and an interruption leaves nothing behind.
 *
 * Each number adds about 150 bytes to the transaction log.
 */

/** It has no number, so that no recipe takes its watch events for those of a queue item. */
export const placeholderName = 'zoodeck-advance-counter';

/** Far below any usable jute.maxbuffer, and short enough that other clients' requests hardly wait. */
const transactionBytes = 15_000;
/** The size of a create and a delete, without their paths. */
const pairBytes = 70;

/** Returns null if the znode does not exist. Newer members need READ for `exists`, and `getACL` also accepts ADMIN. */
export async function readCounter(client: ZooKeeperClient, path: string): Promise<number | null> {
  let stat: Stat | null;
  try {
    stat = (await client.exists(path)).value;
  } catch (error) {
    if (!isKeeperError(error, 'NOAUTH')) throw error;
    stat = (await client.getACL(path)).value.stat;
  }
  return stat && nextSequence(stat);
}

export interface CounterWriter {
  /** May retry after a connection loss. */
  readonly run: <T>(work: (client: ZooKeeperClient) => Promise<T>) => Promise<T>;
  readonly pace: Pick<Pacer, 'wait'>;
  readonly cancelled?: () => boolean;
}

/** Returns how many numbers it advanced. It starts from the current counter, so it can be repeated after any failure. */
async function advanceOnce(client: ZooKeeperClient, parent: string, next: number): Promise<number> {
  const left = next - ((await readCounter(client, parent)) ?? next);
  if (left <= 0) return 0;
  const path = joinPath(parent, placeholderName);
  const fitting = Math.floor(transactionBytes / (pairBytes + 2 * Buffer.byteLength(client.chroot + path)));
  const count = Math.min(left, Math.max(1, fitting));
  const pair: MultiOp[] = [
    { op: 'create', path, data: null, acl: openAcl, flags: createFlags.persistent },
    { op: 'delete', path, version: -1 },
  ];
  await client.multi(Array.from({ length: count }, () => pair).flat());
  return count;
}

/**
 * Advances until the next sequential child gets at least `next`. Returns how many numbers that took, or null if it was
 * cancelled. A parent that was deleted in the meantime needs nothing.
 */
export async function advanceCounter(
  { run, pace, cancelled }: CounterWriter,
  parent: string,
  next: number,
): Promise<number | null> {
  for (let advanced = 0; ;) {
    if (cancelled?.() === true) return null;
    const count = await run((client) => advanceOnce(client, parent, next)).catch((error: unknown) => {
      if (isKeeperError(error, 'NONODE')) return 0;
      throw error;
    });
    if (count === 0) return advanced;
    advanced += count;
    // A server that counts differently would never get there.
    if (advanced > 2 * next) throw new KeeperError('UNIMPLEMENTED', { path: parent });
    await pace.wait(count);
  }
}
