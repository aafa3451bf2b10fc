import type { ZooKeeperClient } from '@/lib/client/client';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import { askToRelease, hold, type Held } from './held';
import { blockerOf, holdersOf, isInLine, prefixOf, type LockMode, type LockNames } from './lock-names';
import { makePlaceInLine, type Place } from './place';
import { readWhenPossible, throwIfAborted, waitFor, type WaitOptions } from './wait-for';
import type { ZnodeOptions } from './waiting';
import { within } from './within';

export type { Held } from './held';
export { blockerOf, type LockMode, type LockNames } from './lock-names';

/**
 * Exclusive and shared locks, by ZooKeeper's recipe: a queue of ephemeral sequential znodes. Each waiter watches only
 * the znode that blocks it, so a release does not wake all waiters.
 */

export interface LockOptions extends WaitOptions {
  readonly mode?: LockMode;
  /** The value of the queued znode, for example who is waiting and why. */
  readonly data?: Uint8Array | null;
}

export interface TryOptions extends LockOptions {
  /** How long to wait for the lock. The default is 0. */
  readonly withinMs?: number;
}

export class Lock {
  constructor(
    private readonly client: ZooKeeperClient,
    /** The lock's parent znode. It is created if it does not exist. */
    readonly path: string,
    private readonly options: ZnodeOptions & { readonly names?: LockNames } = {},
  ) {}

  /** Waits for the lock. Rejects with the signal's reason, or with SessionLost if the session ends meanwhile. */
  async acquire({ mode = 'exclusive', data = null, signal }: LockOptions = {}): Promise<Held> {
    for (;;) {
      const place = (await this.enqueue(mode, data, signal, true))!;
      const { lost } = place.guard;
      if (
        await this.orLeave(
          place,
          this.awaitTurn(place, signal === undefined ? lost : AbortSignal.any([lost, signal])),
        )
      )
        return hold(this.client, place);
      // The znode was deleted, so later waiters no longer wait for it. Queue again.
      place.guard.end();
    }
  }

  /** Returns null if the lock is not acquired within `withinMs`. */
  async tryAcquire({ withinMs = 0, ...options }: TryOptions = {}): Promise<Held | null> {
    if (withinMs > 0) return within(withinMs, options, (given) => this.acquire(given));
    const { mode = 'exclusive', data = null, signal } = options;
    const place = await this.enqueue(mode, data, signal, false);
    if (place === null) return null;
    const children = await this.orLeave(place, this.queue(place.guard.lost));
    if (children.includes(place.name) && blockerOf(place.name, children) === undefined)
      return hold(this.client, place);
    await place.leave();
    return null;
  }

  /** Runs the work while holding the lock. The work must stop if the lock is lost. */
  async run<Result>(work: (held: Held) => Promise<Result>, options: LockOptions = {}): Promise<Result> {
    await using held = await this.acquire(options);
    return await work(held);
  }

  /** Asks the current holders to release the lock. They may ignore the request (`Held.onRevoke`). */
  async revoke(options: WaitOptions = {}): Promise<void> {
    for (const name of holdersOf(await this.queue(options.signal)))
      await askToRelease(this.client, joinPath(this.path, name));
  }

  /** Joins the queue. Returns null if that requires waiting for new sequence numbers, and `isPatient` is false. */
  private enqueue(
    mode: LockMode,
    data: Uint8Array | null,
    signal: AbortSignal | undefined,
    isPatient: boolean,
  ): Promise<Place | null> {
    const { names = 'zoodeck' } = this.options;
    return makePlaceInLine(this.client, this.path, mode, data, {
      ...this.options,
      signal,
      isInLine,
      isPatient,
      prefixOf: (token) => prefixOf(names, mode, token),
    });
  }

  /** Leaves the queue if the work fails, so that the znode does not block others. */
  private async orLeave<Result>(place: Place, work: Promise<Result>): Promise<Result> {
    try {
      return await work;
    } catch (error) {
      await place.leave();
      throw error;
    }
  }

  /** Waits for the lock. Returns false if the waiter's own znode was deleted. */
  private async awaitTurn({ name }: Place, signal: AbortSignal): Promise<boolean> {
    for (;;) {
      const children = await this.queue(signal);
      throwIfAborted(signal);
      if (!children.includes(name)) return false;
      const blocker = blockerOf(name, children);
      if (blocker === undefined) return true;
      await this.untilGone(blocker, signal);
    }
  }

  /** Returns the children, or an empty list if the parent does not exist. */
  private async queue(signal?: AbortSignal): Promise<string[]> {
    const { client, path } = this;
    try {
      return (await readWhenPossible(client, () => client.getChildren(path), { signal })).value.children;
    } catch (error) {
      if (isKeeperError(error, 'NONODE')) return [];
      throw error;
    }
  }

  /** Uses `getData`, because `exists` would leave a watch on a znode that is already gone. */
  private async untilGone(name: string, signal: AbortSignal): Promise<void> {
    const { client, path } = this;
    const blocker = joinPath(path, name);
    try {
      await waitFor(client, blocker, (owner) => isGone(client.getData(blocker, owner)), { signal });
    } catch (error) {
      if (!isKeeperError(error, 'NOAUTH')) throw error;
      // The znode is not readable, so watch the parent's children instead.
      await waitFor(
        client,
        path,
        async (owner) =>
          (await client.getChildren(path, owner)).value.children.includes(name) ? undefined : true,
        { signal },
      );
    }
  }
}

async function isGone(read: Promise<unknown>): Promise<true | undefined> {
  try {
    await read;
    return undefined;
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return true;
    throw error;
  }
}
