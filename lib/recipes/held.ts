import type { ZooKeeperClient } from '@/lib/client/client';
import { callSafely } from '@/lib/client/listeners';
import { isKeeperError } from '@/lib/protocol/errors';
import { watchNumbers } from './numbers';
import type { Place } from './place';
import { counterOf } from './sequence';
import type { Hold } from './session-guard';
import type { WatchOwner } from '@/lib/client/watch-registry';
import { waitFor } from './wait-for';

/** A lock or a semaphore lease that is held. `await using` releases it. */
export interface Held extends AsyncDisposable {
  /** The holder's znode. */
  readonly path: string;
  /** A fencing token, greater than that of every earlier holder. The protected resource should reject smaller ones. */
  readonly fence: bigint;
  /** Aborted when the lock is lost, or may be lost. Stop the protected work then. */
  readonly lost: AbortSignal;
  readonly hold: Hold;
  /**
   * How long the lock is guaranteed to be held, or 0 if it may be lost or was released. Correct even immediately after
   * the process was paused.
   */
  readonly certainForMs: number;
  /** Reports when the connection is lost (`suspended`) or restored (`certain`), and when the lock is lost. */
  onHold(listener: (hold: Hold) => void): () => void;
  /** Reports a request to release the lock (`Lock.revoke`). The holder decides whether and when to do so. */
  onRevoke(listener: () => void): () => void;
  /** Releases the lock. Call it after `lost` too, because the session may have survived. */
  release(): Promise<void>;
}

/** The value that Curator writes to a holder's znode to request a release. */
const revokeText = '__REVOKE__';

export async function askToRelease(client: ZooKeeperClient, path: string): Promise<void> {
  try {
    await client.setData(path, Buffer.from(revokeText), -1);
  } catch (error) {
    if (!isKeeperError(error, 'NONODE')) throw error;
  }
}

export function hold(client: ZooKeeperClient, place: Place): Held {
  const { guard, path, czxid } = place;
  const revokers = new Set<() => void>();
  const controller = new AbortController();
  let isReleased = false;
  guard.lost.addEventListener('abort', () => controller.abort());
  watchNumbers(client, path, counterOf(path), guard);
  watchOwn(
    client,
    place,
    () => {
      for (const listener of revokers) callSafely(listener, [], client.report);
    },
    { signal: controller.signal, isOver: () => isReleased },
  );
  const release = async (): Promise<void> => {
    isReleased = true;
    await place.leave();
    controller.abort();
  };
  return {
    path,
    fence: czxid,
    lost: guard.lost,
    get hold() {
      return guard.hold;
    },
    get certainForMs() {
      return guard.certainForMs;
    },
    onHold: (listener) => guard.onHold(listener),
    onRevoke: (listener) => {
      revokers.add(listener);
      return () => revokers.delete(listener);
    },
    release,
    [Symbol.asyncDispose]: release,
  };
}

/** Watches the holder's znode for revoke requests, and for deletion, which passes the lock on. */
function watchOwn(
  client: ZooKeeperClient,
  { path, guard }: Place,
  onRevoke: () => void,
  { signal, isOver }: { readonly signal: AbortSignal; readonly isOver: () => boolean },
): void {
  const check = async (owner: WatchOwner): Promise<true | undefined> => {
    if (isOver()) return true;
    const data = (await client.getData(path, owner)).value.data?.toString();
    if (data === revokeText && !signal.aborted) onRevoke();
    return undefined;
  };
  waitFor(client, path, check, { signal }).catch((error: unknown) => {
    if (isKeeperError(error, 'NONODE') && !isOver()) guard.lose(`${path} was removed`);
  });
}
