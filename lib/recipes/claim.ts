import { randomUUID } from 'node:crypto';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault, isPassing } from '@/lib/client/faults';
import type { WatchOwner } from '@/lib/client/watch-registry';
import type { Acl } from '@/lib/protocol/data';
import { isKeeperError, KeeperError } from '@/lib/protocol/errors';
import { failureOf } from '@/lib/protocol/multi';
import { createFlags } from '@/lib/protocol/proto';
import { SessionGuard } from './session-guard';
import { untilWorthRepeating, waitFor } from './wait-for';
import { getIfThere, readWhenPossible } from './waiting';

/**
 * A worker's claim on a queue item: an ephemeral znode with the item's name. Its value is a unique token, because
 * another worker may later create a claim with the same name.
 */
export class Claim {
  private readonly token = Buffer.from(randomUUID());
  readonly guard: SessionGuard;
  /** The outcome: true if the item was completed. The first call decides. */
  private outcome: Promise<boolean> | null = null;

  constructor(
    private readonly client: ZooKeeperClient,
    private readonly item: string,
    readonly path: string,
  ) {
    this.guard = new SessionGuard(client);
  }

  /** Returns the item's data, or null if it is taken or the session ended. Rejects with NONODE without a parent. */
  async take(acl: readonly Acl[]): Promise<Buffer | null> {
    try {
      const found = (await this.create(acl)) ? await valueOf(this.client, this.item) : null;
      if (found !== null && !this.guard.isOver) {
        this.watch();
        return found.data;
      }
      await this.giveBack();
      return null;
    } catch (error) {
      // The caller never receives this claim, so it must not block the item.
      this.giveBack().catch((fault: unknown) => {
        if (!isPassing(fault)) this.client.report(fault);
      });
      throw error;
    }
  }

  /** Creates the claim. Returns false if another worker has taken the item. */
  private async create(acl: readonly Acl[]): Promise<boolean> {
    const { client, item, path, token } = this;
    try {
      const { value } = await client.tryMulti([
        { op: 'check', path: item, version: 0 },
        { op: 'create', path, data: token, acl: [...acl], flags: createFlags.ephemeral },
      ]);
      const failure = failureOf(value);
      if (failure?.index === 1 && failure.name !== 'NODEEXISTS')
        throw new KeeperError(failure.name, { path });
      return failure === null;
    } catch (error) {
      if (!isConnectionFault(error, 'outcomeUnknown')) throw error;
      const existing = await valueOf(client, path);
      return (
        existing?.data.equals(token) === true && existing.stat.ephemeralOwner === client.status.sessionId
      );
    }
  }

  /** Watches the claim: if it is deleted, another worker can take the item. */
  private watch(): void {
    const { client, guard, path, token } = this;
    const over = new AbortController();
    guard.onEnd(() => over.abort());
    const check = async (owner: WatchOwner): Promise<true | undefined> => {
      const { data } = (await client.getData(path, owner)).value;
      return data?.equals(token) === true ? undefined : true;
    };
    const lose = (): void => {
      if (this.outcome === null) guard.lose(`${path} was removed`);
    };
    waitFor(client, path, check, over).then(lose, (error: unknown) => {
      if (isKeeperError(error, 'NONODE')) lose();
    });
  }

  /** Deletes the item. Returns false if the claim was lost or released, so that another worker may process it again. */
  done(): Promise<boolean> {
    return this.end(() => this.finish());
  }

  async giveBack(): Promise<void> {
    await this.end(() => this.release());
  }

  private end(work: () => Promise<boolean>): Promise<boolean> {
    if (this.outcome === null) {
      this.outcome = work();
      // Allow a retry after a failure.
      this.outcome.catch(() => (this.outcome = null));
    }
    return this.outcome;
  }

  private async finish(): Promise<boolean> {
    const { client, guard, item, path } = this;
    while (!guard.isOver) {
      try {
        const { value } = await client.tryMulti([
          { op: 'delete', path, version: -1 },
          { op: 'delete', path: item, version: -1 },
        ]);
        if (failureOf(value) !== null) break;
        guard.end();
        return true;
      } catch (error) {
        if (isPassing(error))
          await untilWorthRepeating(client, { signal: guard.lost }).catch(() => undefined);
        else if (!isConnectionFault(error, 'outcomeUnknown')) throw error;
        // Only the claim's holder deletes an item, so the delete succeeded.
        else if ((await valueOf(client, item)) === null && !guard.isOver) {
          guard.end();
          return true;
        }
      }
    }
    return this.release();
  }

  /** Deletes the claim, unless it now belongs to another worker (after a lost session or a lost reply). */
  private async release(): Promise<false> {
    const { client, path, token } = this;
    this.guard.end();
    try {
      while ((await valueOf(client, path))?.data.equals(token) === true) await this.remove();
    } catch (error) {
      // The claim ends with the session.
      if (!isConnectionFault(error, 'closed')) throw error;
    }
    return false;
  }

  private async remove(): Promise<void> {
    try {
      await this.client.delete(this.path, -1);
    } catch (error) {
      const isUnknown = isPassing(error) || isConnectionFault(error, 'outcomeUnknown');
      if (!isUnknown && !isKeeperError(error, 'NONODE')) throw error;
    }
  }
}

/** Reads the znode after a `sync`. Returns null if it does not exist. */
async function valueOf(client: ZooKeeperClient, path: string): ReturnType<typeof getIfThere> {
  const { found } = await readWhenPossible(client, async () => {
    await client.sync(path);
    return { found: await getIfThere(client, path) };
  });
  return found;
}
