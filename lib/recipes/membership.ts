import { runAfter } from '@/lib/client/run-after';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { callSafely } from '@/lib/client/listeners';
import type { WatchOwner } from '@/lib/client/watch-registry';
import { openAcl, type Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { isSystem, nodeName } from '@/lib/protocol/path';
import { Cache } from './cache';
import { leavingOnce, removeOwned, untilGoneOrLost } from './leaving';
import type { Subscription } from './subscription';
import {
  ensureGone,
  ensurePath,
  readWhenPossible,
  waitFor,
  type WaitOptions,
  type ZnodeOptions,
} from './waiting';
import { znodeOfId } from './znode-id';

/** Group membership: each member is an ephemeral znode, which is recreated if it disappears. */

export interface GroupMember {
  readonly id: string;
  readonly data: Buffer;
}

/** `await using` leaves the group. */
export interface Joined extends AsyncDisposable {
  /** Replaces this member's data. */
  update(data: Uint8Array): Promise<void>;
  /** Leaves at once, without waiting for the session to expire. */
  leave(): Promise<void>;
}

/** Another process already uses this id. */
export class IdTaken extends Error {
  override readonly name = 'IdTaken';
}

/** How many session timeouts a member waits for its id, which its own process may have held before a crash. */
const idWaitFactor = 1.5;

export class Group {
  constructor(
    private readonly client: ZooKeeperClient,
    private readonly path: string,
    private readonly options: ZnodeOptions = {},
  ) {}

  /**
   * Joins as `id`, and rejoins whenever the znode disappears. Rejects with a RangeError if the id is not a valid znode
   * name, and with IdTaken if another process uses it. It first waits for that process's session to expire, in case it
   * has crashed. `onFault` receives later errors that keep the member out. The member rejoins when the id is free.
   */
  async join(
    id: string,
    data: Uint8Array,
    onFault: (error: unknown) => void = () => undefined,
  ): Promise<Joined> {
    const { client } = this;
    const path = znodeOfId(this.path, id);
    const membership = new Membership(client, this.path, path, data, this.options);
    await membership.begin();
    membership.keep((error) => callSafely(onFault, [error], client.report));
    return membership;
  }

  /**
   * Calls the listener with the members, sorted by id, at once and after each change. Creates the group if it does not
   * exist. `onFault` receives read and create errors, which do not end the subscription.
   */
  follow(
    listener: (members: readonly GroupMember[]) => void,
    onFault: (error: unknown) => void = () => undefined,
  ): Subscription {
    const { client, path, options } = this;
    const controller = new AbortController();
    let isUnreadable = false;
    const onError = (error: unknown): void => {
      isUnreadable = true;
      onFault(error);
    };
    const cache = new Cache(client, path, { depth: 1, onFault: onError });
    // A reconnection reads everything again, which must not count as a change.
    let isChanged = true;
    cache.onChange(({ node }) => (isChanged ||= node.path !== path));
    cache.onSettled(() => {
      // The error may have concerned only one group member.
      if (cache.get(path) !== null) isUnreadable = false;
      // Do not report an unreadable group as empty.
      if (!isChanged || isUnreadable) return;
      isChanged = false;
      const members = cache.childrenOf(path).filter((node) => !isSystem(node.path) || client.chroot !== '');
      listener(members.map((node) => ({ id: nodeName(node.path), data: node.data })));
    });
    ensureGroup(client, path, { ...options, signal: controller.signal }).catch((error: unknown) => {
      if (!controller.signal.aborted && !isConnectionFault(error, 'closed'))
        callSafely(onFault, [error], client.report);
    });
    const end = (): void => {
      controller.abort(new Error('the subscription was ended'));
      cache.end();
    };
    return { end, [Symbol.dispose]: end };
  }
}

/** Like `ensurePath`, but needs no create permission if the group exists. */
async function ensureGroup(
  client: ZooKeeperClient,
  path: string,
  options: ZnodeOptions & WaitOptions,
): Promise<void> {
  const { value } = await readWhenPossible(client, () => client.exists(path), options);
  if (value === null) await ensurePath(client, path, options);
}

class Membership implements Joined {
  private readonly controller = new AbortController();
  private entering: Promise<unknown> = Promise.resolve();
  /** This member's sessions. A znode that one of them left behind may be replaced. */
  private readonly sessions = new Set<bigint>();

  constructor(
    private readonly client: ZooKeeperClient,
    private readonly parent: string,
    private readonly path: string,
    private data: Uint8Array,
    private readonly options: ZnodeOptions,
  ) {}

  /** Resolves when the member has joined. */
  async begin(): Promise<void> {
    const timeout = new AbortController();
    const waitMs = (this.client.status.timeoutMs ?? 0) * idWaitFactor;
    let cancel: (() => void) | undefined;
    const check = async (owner: WatchOwner): Promise<true | undefined> => {
      const holder = await this.enter(owner);
      if (holder === null) return true;
      if (holder === 0n) throw this.taken(holder);
      cancel ??= runAfter(waitMs, () => timeout.abort(this.taken(holder)));
      return undefined;
    };
    try {
      await waitFor(this.client, this.path, check, { signal: timeout.signal });
    } finally {
      cancel?.();
    }
  }

  /** Recreates the znode whenever it disappears, until the member leaves. */
  keep(onFault: (error: unknown) => void): void {
    const check = async (owner: WatchOwner): Promise<undefined> => {
      const holder = await this.enter(owner);
      if (holder !== null) onFault(this.taken(holder));
    };
    waitFor(this.client, this.path, check, { signal: this.controller.signal }).catch((error: unknown) => {
      if (!this.controller.signal.aborted && !isConnectionFault(error, 'closed')) onFault(error);
    });
  }

  async update(data: Uint8Array): Promise<void> {
    this.data = data;
    try {
      await this.client.setData(this.path, data, -1);
    } catch (error) {
      // The znode will be recreated with the new value.
      if (!isKeeperError(error, 'NONODE')) throw error;
    }
  }

  readonly leave = leavingOnce(() => untilGoneOrLost(this.client, this.remove()));

  [Symbol.asyncDispose](): Promise<void> {
    return this.leave();
  }

  private async remove(): Promise<void> {
    this.controller.abort(new Error('the member left'));
    await this.entering.catch(() => undefined);
    await removeOwned(this.client, this.path, this.sessions);
  }

  private taken(session: bigint): IdTaken {
    const owner =
      session === 0n
        ? 'it is not ephemeral, so it stays until it is deleted'
        : `session 0x${session.toString(16)} has this id`;
    return new IdTaken(`${this.path} does not belong to this member: ${owner}`);
  }

  /** Creates and watches the znode. Returns null on success, or the other session that owns it. */
  private enter(owner: WatchOwner): Promise<bigint | null> {
    const entered = this.tryToEnter(owner);
    this.entering = entered;
    return entered;
  }

  private async tryToEnter(owner: WatchOwner): Promise<bigint | null> {
    const { client, path } = this;
    while (!this.controller.signal.aborted) {
      const found = await this.find(owner);
      // The read may have waited for a new session. A write is never sent in a later one.
      const { sessionId } = client.status;
      if (sessionId !== null) this.sessions.add(sessionId);
      if (found === null) await this.make();
      else if (found.ephemeralOwner === sessionId) return null;
      else if (this.sessions.has(found.ephemeralOwner)) await ensureGone(client, path);
      else return found.ephemeralOwner;
    }
    return null;
  }

  private async find(owner: WatchOwner): Promise<Stat | null> {
    try {
      return (await this.client.getData(this.path, owner)).value.stat;
    } catch (error) {
      if (isKeeperError(error, 'NONODE')) return null;
      throw error;
    }
  }

  /** If the outcome is unknown, the caller's next read shows it. */
  private async make(): Promise<void> {
    const { client, path, data, options } = this;
    try {
      await client.create(path, data, options.acl ?? openAcl, 'ephemeral');
    } catch (error) {
      if (isKeeperError(error, 'NONODE')) await ensurePath(client, this.parent, options);
      // The connected server may not have seen the znode yet.
      else if (isKeeperError(error, 'NODEEXISTS')) await client.sync(path);
      else if (!isConnectionFault(error, 'outcomeUnknown')) throw error;
    }
  }
}
