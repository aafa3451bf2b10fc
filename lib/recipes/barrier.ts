import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import type { WatchOwner } from '@/lib/client/watch-registry';
import { openAcl, type Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import type { MultiOp } from '@/lib/protocol/multi';
import { joinPath } from '@/lib/protocol/path';
import { createFlags } from '@/lib/protocol/proto';
import { removeOwned, untilGoneOrLost } from './leaving';
import { IdTaken } from './membership';
import { readInTurn } from './read-in-turn';
import {
  ensureEphemeralGone,
  ensureGone,
  ensurePath,
  readWhenPossible,
  waitFor,
  type WaitOptions,
  type ZnodeOptions,
} from './waiting';
import { znodeOfId } from './znode-id';

/** Barriers block clients until one opens the barrier, or until all participants have arrived. */

/** A barrier that is closed while its znode exists. */
export class Barrier {
  constructor(
    private readonly client: ZooKeeperClient,
    private readonly path: string,
    private readonly options: ZnodeOptions = {},
  ) {}

  close(): Promise<void> {
    return ensurePath(this.client, this.path, this.options);
  }

  open(): Promise<void> {
    return ensureGone(this.client, this.path);
  }

  /** Resolves when the barrier is open. */
  async wait(options: WaitOptions = {}): Promise<void> {
    const { client, path } = this;
    await waitFor(
      client,
      path,
      async (owner) => ((await czxidOf(client, path, owner)) === null ? true : undefined),
      options,
    );
  }
}

/** Returns a znode's czxid, or null if it does not exist. Sets a watch only if it exists. */
async function czxidOf(client: ZooKeeperClient, path: string, owner: WatchOwner): Promise<bigint | null> {
  try {
    return (await client.getData(path, owner)).value.stat.czxid;
  } catch (error) {
    if (isKeeperError(error, 'NONODE')) return null;
    throw error;
  }
}

/** The marker znode. Its mzxid is the start of the current round. */
const ready = 'ready';

interface Participant {
  readonly path: string;
  readonly czxid: bigint;
  readonly isLate: boolean;
}

/**
 * Lets participants start together and finish together. Each participant is an ephemeral znode, so one whose session
 * ends counts as having left. A latecomer updates its znode in the same transaction that checks that the round is still
 * running. This shows the others that it is not waiting for the next round.
 */
export class DoubleBarrier implements AsyncDisposable {
  /** The zxid that started this participant's round. */
  private began: bigint | null = null;
  /** The session in which this participant last created its znode. Null after it has left. */
  private joinedSession: bigint | null = null;

  constructor(
    private readonly client: ZooKeeperClient,
    private readonly path: string,
    /** Must be unique among the participants. */
    private readonly id: string,
    private readonly count: number,
    private readonly options: ZnodeOptions = {},
  ) {}

  /**
   * Resolves when `count` participants have entered, or at once for a latecomer while the others are still inside. If
   * the wait is cancelled, the participant leaves again. Rejects with a RangeError if the id is not a valid znode name,
   * and with IdTaken if another participant uses it.
   */
  async enter(options: WaitOptions = {}): Promise<void> {
    const { client } = this;
    const own = znodeOfId(this.path, this.id, [ready]);
    this.joinedSession = null;
    let checking: Promise<unknown> = Promise.resolve();
    const check = (owner: WatchOwner) => {
      const found = this.checkRound(owner);
      checking = found;
      return found;
    };
    try {
      this.began = await waitFor(client, [this.mark, own], check, options);
    } catch (error) {
      if (error instanceof IdTaken) throw error;
      // The znode's creation may still be in flight.
      const leave = () => ensureEphemeralGone(client, own);
      checking.then(leave, leave).catch(client.report);
      throw error;
    }
  }

  /** Leaves the barrier, and resolves when all participants have left. */
  async leave(options: WaitOptions = {}): Promise<void> {
    const { client, began } = this;
    await ensureEphemeralGone(client, this.own, options);
    this.joinedSession = null;
    for (let active = await this.active(began, options); active.length > 0;) {
      for (const { path, czxid } of active) {
        // It may already have left, and be waiting for the next round under the same name.
        const check = async (owner: WatchOwner) =>
          (await czxidOf(client, path, owner)) === czxid ? undefined : true;
        await waitFor(client, path, check, options);
      }
      // Others may have joined late.
      active = await this.active(began, options);
    }
    await this.endRound(began, options);
  }

  /** Leaves the barrier without waiting for the others, so that a participant that fails does not block them. */
  async [Symbol.asyncDispose](): Promise<void> {
    const { client, joinedSession } = this;
    if (joinedSession === null) return;
    await untilGoneOrLost(client, removeOwned(client, this.own, new Set([joinedSession])));
    this.joinedSession = null;
  }

  private get own(): string {
    return joinPath(this.path, this.id);
  }

  private get mark(): string {
    return joinPath(this.path, ready);
  }

  /** Returns the zxid that started the round, or undefined if it has not started. */
  private async checkRound(owner: WatchOwner): Promise<bigint | undefined> {
    const { client, path, count } = this;
    // Recreates the znode if the session changed before all participants arrived.
    const stat = await this.register(owner);
    const mark = (await client.exists(this.mark, owner)).value;
    // An earlier late join succeeded, but its reply was lost.
    if (stat.version > 0) return mark?.mzxid ?? stat.mzxid;
    if (mark !== null && stat.czxid < mark.mzxid) return mark.mzxid;
    // An older marker belongs to a running round only while a participant is inside. Otherwise it is a leftover.
    if (mark !== null && (await this.active(mark.mzxid)).length > 0)
      return (await this.joinLate(mark)) ? mark.mzxid : this.checkRound(owner);
    const { children } = (await client.getChildren(path)).value;
    if (children.filter((child) => child !== ready).length < count) return undefined;
    const waiting = (await this.others()).filter(({ isLate }) => !isLate);
    if (waiting.length + 1 < count) return undefined;
    // The marker shows the outcome, even if the reply was lost or another participant was faster.
    await this.begin(mark, waiting);
    return this.checkRound(owner);
  }

  /** Starts the round if all participants are still waiting. `mark` is the marker left by an earlier round. */
  private async begin(mark: Stat | null, waiting: readonly Participant[]): Promise<void> {
    const { options } = this;
    const path = this.mark;
    const acl = [...(options.acl ?? openAcl)];
    await this.tryAll([
      ...[this.own, ...waiting.map((other) => other.path)].map((path) => checkOf(path, 0)),
      mark === null
        ? { op: 'create', path, data: null, acl, flags: createFlags.persistent }
        : { op: 'setData', path, data: null, version: mark.version },
    ]);
  }

  /** Returns false if the round has ended meanwhile, or if the outcome is unknown. */
  private joinLate(mark: Stat): Promise<boolean> {
    return this.tryAll([
      checkOf(this.mark, mark.version),
      { op: 'setData', path: this.own, data: null, version: 0 },
    ]);
  }

  private async tryAll(operations: readonly MultiOp[]): Promise<boolean> {
    try {
      const { value } = await this.client.tryMulti(operations);
      return value.every(({ op }) => op !== 'error');
    } catch (error) {
      if (isConnectionFault(error, 'outcomeUnknown')) return false;
      throw error;
    }
  }

  /** Returns the other participants that are still in the round. */
  private async active(began: bigint | null, options: WaitOptions = {}): Promise<Participant[]> {
    const others = await this.others(options);
    return others.filter(({ czxid, isLate }) => isLate || began === null || czxid < began);
  }

  private async others(options: WaitOptions = {}): Promise<Participant[]> {
    const { client, path: parent } = this;
    const children = await readWhenPossible(client, () => client.getChildren(parent), options).then(
      ({ value }) => value.children,
      (error: unknown) => {
        if (isKeeperError(error, 'NONODE')) return [];
        throw error;
      },
    );
    const names = children.filter((name) => name !== ready && name !== this.id);
    const found = await readInTurn(names, async (name) => {
      const path = joinPath(parent, name);
      const { value } = await readWhenPossible(client, () => client.exists(path), options);
      // Only ephemeral znodes are participants.
      if (value === null || value.ephemeralOwner === 0n) return null;
      return { path, czxid: value.czxid, isLate: value.version > 0 };
    });
    return found.filter((other) => other !== null);
  }

  /** Deletes the marker, unless the next round has started. */
  private async endRound(began: bigint | null, options: WaitOptions): Promise<void> {
    const { client, mark } = this;
    const { value } = await readWhenPossible(client, () => client.exists(mark), options);
    if (value === null || (began !== null && value.mzxid !== began)) return;
    try {
      await client.delete(mark, value.version);
    } catch (error) {
      // A leftover marker is harmless.
      if (!isConnectionFault(error) && !isKeeperError(error)) throw error;
    }
  }

  /** Creates and watches this participant's znode. Another participant with the same id would replace it. */
  private async register(owner: WatchOwner): Promise<Stat> {
    const { client, own, options } = this;
    for (;;) {
      const { sessionId } = client.status;
      const existing = (await client.exists(own)).value;
      if (existing !== null && existing.ephemeralOwner === sessionId) {
        this.joinedSession = sessionId;
        const watched = (await client.exists(own, owner)).value;
        if (watched !== null && watched.czxid === existing.czxid) return watched;
        continue;
      }
      // A znode of an earlier session may be replaced. One that replaced this session's belongs to another participant.
      if (existing !== null && (existing.ephemeralOwner === 0n || this.joinedSession === sessionId))
        throw new IdTaken(`${own} belongs to another participant: each participant needs a unique id`);
      try {
        if (existing !== null) await ensureGone(client, own);
        await client.create(own, null, options.acl ?? openAcl, 'ephemeral');
      } catch (error) {
        if (isKeeperError(error, 'NONODE')) await ensurePath(client, this.path, options);
        // The connected member may not have seen the znode yet.
        else if (isKeeperError(error, 'NODEEXISTS')) await client.sync(own);
        else if (!isConnectionFault(error, 'outcomeUnknown')) throw error;
      }
    }
  }
}

const checkOf = (path: string, version: number): MultiOp => ({ op: 'check', path, version });
