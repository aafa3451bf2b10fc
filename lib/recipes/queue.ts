import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault, isPassing } from '@/lib/client/faults';
import type { WatchOwner } from '@/lib/client/watch-registry';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import { sequenceMax } from '@/lib/base/sequence-numbers';
import { Claim } from './claim';
import { leavingOnce, untilGoneOrLost } from './leaving';
import { readInTurn } from './read-in-turn';
import { counterOf, createInOrder, inOrder } from './sequence';
import { ensurePath, readWhenPossible, waitFor, type WaitOptions, type ZnodeOptions } from './waiting';

/**
 * A first-in, first-out work queue with at-least-once delivery. A worker claims an item with an ephemeral znode, and
 * deletes both when it is done. If the worker dies, another one gets the item.
 */

/** `await using` gives the item back, unless it is done. */
export interface Item extends AsyncDisposable {
  readonly data: Buffer;
  /** Aborted when the claim may be lost, so that another worker may take the item. */
  readonly lost: AbortSignal;
  /** Removes the item from the queue. Returns false if the claim was lost or released, so it may be processed again. */
  done(): Promise<boolean>;
  /** Releases the claim, so that another worker can take the item. */
  giveBack(): Promise<void>;
}

/** Suitable for a few thousand items, because the list of their names must fit into jute.maxbuffer. */
export class Queue {
  /** The czxid of each item, used when sequence numbers no longer give the order. */
  private readonly czxids = new Map<string, bigint>();

  constructor(
    private readonly client: ZooKeeperClient,
    private readonly path: string,
    private readonly options: ZnodeOptions = {},
  ) {}

  private get items(): string {
    return joinPath(this.path, 'items');
  }

  private get claims(): string {
    return joinPath(this.path, 'claims');
  }

  /**
   * Adds an item. It is delivered twice if the reply was lost, and a worker finished the item before the client could
   * check for it.
   */
  async put(data: Uint8Array, options: WaitOptions = {}): Promise<void> {
    await createInOrder(this.client, this.items, 'item', data, 'persistentSequential', {
      ...this.options,
      ...options,
    });
  }

  /** Returns the number of items, including claimed ones. */
  async size(): Promise<number> {
    const stat = (await readWhenPossible(this.client, () => this.client.exists(this.items))).value;
    return stat?.numChildren ?? 0;
  }

  /** Claims the first unclaimed item. Waits if there is none. */
  async take(options: WaitOptions = {}): Promise<Item> {
    const { client, items, claims } = this;
    // Fail if the chroot does not exist, because no item could ever arrive.
    await ensurePath(client, '/', options);
    let claiming: Promise<Item | undefined> = Promise.resolve(undefined);
    try {
      return await waitFor(
        client,
        [items, claims],
        (owner) => (claiming = this.claimFirst(owner, options)),
        options,
      );
    } catch (error) {
      // Release an item that is claimed after the wait was cancelled.
      claiming.then((item) => item?.giveBack()).catch(this.reportFatal);
      throw error;
    }
  }

  private readonly reportFatal = (error: unknown): void => {
    if (!isPassing(error) && !isConnectionFault(error, 'closed')) this.client.report(error);
  };

  private async claimFirst(owner: WatchOwner, options: WaitOptions): Promise<Item | undefined> {
    const claimed = new Set(await this.namesIn(this.claims, owner));
    for (const name of await this.inOrder(await this.namesIn(this.items, owner))) {
      const item = claimed.has(name) ? null : await this.claim(name, options);
      if (item !== null) return item;
    }
    return undefined;
  }

  /** A missing parent counts as empty: members delete empty containers, and the next item recreates them. */
  private async namesIn(path: string, owner: WatchOwner): Promise<string[]> {
    for (;;) {
      try {
        return (await this.client.getChildren(path, owner)).value.children;
      } catch (error) {
        if (!isKeeperError(error, 'NONODE')) throw error;
        if ((await this.client.exists(path, owner)).value === null) return [];
      }
    }
  }

  /** When the sequence numbers run out, many items share one. They are then sorted by czxid. */
  private async inOrder(children: readonly string[]): Promise<string[]> {
    const names = inOrder(children);
    const isNumbered = (name: string): boolean => counterOf(name) >= 0 && counterOf(name) < sequenceMax;
    if (names.every(isNumbered)) return names;
    const present = new Set(names);
    for (const name of this.czxids.keys()) if (!present.has(name)) this.czxids.delete(name);
    await readInTurn(names, async (name) => {
      const stat = this.czxids.has(name)
        ? null
        : (await this.client.exists(joinPath(this.items, name))).value;
      if (stat !== null) this.czxids.set(name, stat.czxid);
    });
    // An item that was deleted meanwhile has no czxid.
    const czxidOf = (name: string): bigint => this.czxids.get(name) ?? 0n;
    // not wide: only the sign of the difference matters.
    return names.sort((a, b) => Number(czxidOf(a) - czxidOf(b)));
  }

  /** Returns null if another worker was faster, or if the session ended. */
  private async claim(name: string, options: WaitOptions): Promise<Item | null> {
    const { client, claims } = this;
    const path = joinPath(claims, name);
    for (;;) {
      const claim = new Claim(client, joinPath(this.items, name), path);
      try {
        const data = await claim.take(this.options.acl ?? openAcl);
        if (data === null) return null;
        const giveBack = leavingOnce(() => untilGoneOrLost(client, claim.giveBack()));
        return {
          data,
          lost: claim.guard.lost,
          done: () => claim.done(),
          giveBack,
          [Symbol.asyncDispose]: giveBack,
        };
      } catch (error) {
        if (!isKeeperError(error, 'NONODE')) throw error;
        await ensurePath(client, claims, { ...this.options, ...options });
      }
    }
  }
}
