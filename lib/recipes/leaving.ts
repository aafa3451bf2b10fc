import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault, isPassing } from '@/lib/client/faults';
import { isKeeperError } from '@/lib/protocol/errors';
import { SessionGuard } from './session-guard';
import { readWhenPossible } from './wait-for';

/** Helpers that give up an ephemeral znode. */

/**
 * Waits for the removal of an ephemeral znode, but no longer than its session is certain to last. The removal then goes
 * on in the background, because the session may survive.
 */
export async function untilGoneOrLost(client: ZooKeeperClient, removal: Promise<void>): Promise<void> {
  using guard = new SessionGuard(client);
  const lost = Promise.withResolvers<'lost'>();
  if (guard.lost.aborted) lost.resolve('lost');
  guard.lost.addEventListener('abort', () => lost.resolve('lost'));
  if ((await Promise.race([removal, lost.promise])) === 'lost') removal.catch(client.report);
}

/** Returns a function whose calls share one run of `leave`. After a failure, the next call tries again. */
export function leavingOnce(leave: () => Promise<void>): () => Promise<void> {
  let left: Promise<void> | null = null;
  return () =>
    (left ??= leave().catch((error: unknown) => {
      left = null;
      throw error;
    }));
}

/** Deletes a znode only while one of these sessions owns it. Another process may have taken over its name. */
export async function removeOwned(
  client: ZooKeeperClient,
  path: string,
  sessions: ReadonlySet<bigint>,
): Promise<void> {
  const read = async () => (await Promise.all([client.sync(path), client.exists(path)]))[1];
  for (;;) {
    try {
      const { value } = await readWhenPossible(client, read);
      if (value !== null && sessions.has(value.ephemeralOwner)) await client.delete(path, -1);
      return;
    } catch (error) {
      // Closing the client deletes its ephemeral znodes.
      if (isKeeperError(error, 'NONODE') || isConnectionFault(error, 'closed')) return;
      if (!isPassing(error) && !isConnectionFault(error, 'outcomeUnknown')) throw error;
    }
  }
}
