import type { ZooKeeperClient } from '@/lib/client/client';
import type { WatchOwner } from '@/lib/client/watch-registry';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import { hold, type Held } from './held';
import { Lock } from './lock';
import { makePlaceInLine, type Place } from './place';
import { inOrder } from './sequence';
import { readWhenPossible, waitFor, type WaitOptions } from './wait-for';
import type { ZnodeOptions } from './waiting';
import { within } from './within';

/**
 * Admits a limited number of holders. Each has a lease, an ephemeral znode under `leases`. A lock under `locks` orders
 * the waiters. Curator's InterProcessSemaphoreV2 has the same layout, and can share the path.
 */

export interface LeaseOptions extends WaitOptions {
  /** The value of the lease's znode. */
  readonly data?: Uint8Array | null;
}

export class Semaphore {
  private readonly leases: string;
  private readonly turn: Lock;

  constructor(
    private readonly client: ZooKeeperClient,
    readonly path: string,
    /** The number of leases. All clients of the path must use the same number. */
    private readonly permits: number,
    private readonly options: ZnodeOptions = {},
  ) {
    if (!Number.isSafeInteger(permits) || permits < 1)
      throw new RangeError(`a semaphore needs at least 1 lease, not ${permits}`);
    this.leases = joinPath(path, 'leases');
    this.turn = new Lock(client, joinPath(path, 'locks'), options);
  }

  /** Waits for a lease. Rejects like `Lock.acquire`. */
  async acquire({ data = null, signal }: LeaseOptions = {}): Promise<Held> {
    const turn = await this.turn.acquire({ signal });
    try {
      const ends = signal === undefined ? turn.lost : AbortSignal.any([turn.lost, signal]);
      for (;;) {
        const place = (await this.createLease(data, ends, true))!;
        const granted = await orLeave(place, () => this.awaitLease(place, ends));
        if (granted) return hold(this.client, place);
        // The lease's znode was deleted, so try again.
        place.guard.end();
      }
    } finally {
      await turn.release();
    }
  }

  /** Returns null if no lease becomes free within `withinMs`, which defaults to 0. */
  async tryAcquire({
    withinMs = 0,
    ...options
  }: LeaseOptions & { readonly withinMs?: number } = {}): Promise<Held | null> {
    if (withinMs > 0) return within(withinMs, options, (given) => this.acquire(given));
    const place = await this.createLease(options.data ?? null, options.signal, false);
    if (place === null) return null;
    const { lost } = place.guard;
    const granted = await orLeave(place, () =>
      readWhenPossible(this.client, async () => ({ now: await this.checkLease(place) }), { signal: lost }),
    );
    if (granted.now === true) return hold(this.client, place);
    await place.leave();
    return null;
  }

  /** Runs the work while holding a lease. The work must stop if the lease is lost. */
  async run<Result>(work: (held: Held) => Promise<Result>, options: LeaseOptions = {}): Promise<Result> {
    await using held = await this.acquire(options);
    return await work(held);
  }

  /** Creates a lease's znode. Returns null if it would have to wait for new sequence numbers without `isPatient`. */
  private createLease(
    data: Uint8Array | null,
    signal: AbortSignal | undefined,
    isPatient: boolean,
  ): Promise<Place | null> {
    const options = { ...this.options, signal, isInLine: isLease, isPatient };
    return makePlaceInLine(this.client, this.leases, 'lease', data, options);
  }

  /** Waits for the lease. Returns false if its znode was deleted. */
  private awaitLease(place: Place, signal: AbortSignal): Promise<boolean> {
    return waitFor(this.client, this.leases, (owner) => this.checkLease(place, owner), { signal });
  }

  /**
   * Returns true if this lease is among the first `permits`, undefined if not yet, and false if its znode is gone.
   * Later leases do not count, because their owners wait or give up.
   */
  private async checkLease({ name }: Place, owner?: WatchOwner): Promise<boolean | undefined> {
    try {
      const { children } = (await this.client.getChildren(this.leases, owner)).value;
      const rank = inOrder(children.filter(isLease)).indexOf(name);
      if (rank < 0) return false;
      return rank < this.permits ? true : undefined;
    } catch (error) {
      if (isKeeperError(error, 'NONODE')) return false;
      throw error;
    }
  }
}

/** Also matches Curator's leases. */
const isLease = (name: string): boolean => /lease-(?:\d{10}|-\d{9,10})$/.test(name);

/** Deletes the lease if the work fails, so that it does not leak. */
async function orLeave<Result>(place: Place, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    await place.leave();
    throw error;
  }
}
