import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault, isPassing } from '@/lib/client/faults';
import { openAcl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { parentPath } from '@/lib/protocol/path';
import { makePlace } from './place';
import { counterOf } from './sequence';
import { ensurePath, readWhenPossible, type WaitOptions, type ZnodeOptions } from './waiting';

/** Generates unique, increasing ids. */

export class OrderedIds {
  constructor(
    private readonly client: ZooKeeperClient,
    /** The znode that stores the next id as text. */
    private readonly path: string,
    private readonly options: ZnodeOptions = {},
  ) {}

  /**
   * Reserves `count` ids, and returns the first. Later calls from any client get greater ids. If a reply is lost, the
   * ids that it may have reserved are skipped.
   */
  async take(count = 1): Promise<bigint> {
    if (!Number.isSafeInteger(count) || count < 1)
      throw new RangeError(`count must be at least 1, not ${count}`);
    const { client, path } = this;
    for (;;) {
      const found = await readWhenPossible(client, () => client.getData(path)).catch(
        async (error: unknown) => {
          if (!isKeeperError(error, 'NONODE')) throw error;
          await this.begin();
          return null;
        },
      );
      if (found === null) continue;
      const text = found.value.data?.toString() ?? '';
      if (!/^\d{1,30}$/.test(text))
        throw new Error(`${path} holds "${text.slice(0, 40)}", which is not a valid id`);
      const first = BigInt(text);
      try {
        await client.setData(path, Buffer.from(String(first + BigInt(count))), found.value.stat.version);
        return first;
      } catch (error) {
        // Another client or our own lost attempt took these ids, or nothing was sent.
        if (isKeeperError(error, 'BADVERSION') || isConnectionFault(error, 'outcomeUnknown')) continue;
        if (!isPassing(error)) throw error;
      }
    }
  }

  private async begin(): Promise<void> {
    const { client, path, options } = this;
    await ensurePath(client, parentPath(path), options);
    try {
      await client.create(path, Buffer.from('0'), options.acl ?? openAcl, 'persistent');
    } catch (error) {
      const isUnknown = isConnectionFault(error, 'outcomeUnknown') || isPassing(error);
      if (!isKeeperError(error, 'NODEEXISTS') && !isUnknown) throw error;
    }
  }
}

/** `await using` releases the name. */
export interface ClaimedName extends AsyncDisposable {
  /** The name's sequence number under its parent, starting at 0. */
  readonly order: number;
  readonly path: string;
  /** Aborted when the session, and with it the name, may be lost. */
  readonly lost: AbortSignal;
  release(): Promise<void>;
}

/** Claims the next name under `parent` for the life of the session, for example to number the workers of a cluster. */
export async function claimName(
  client: ZooKeeperClient,
  parent: string,
  data: Uint8Array | null,
  options: ZnodeOptions & WaitOptions = {},
): Promise<ClaimedName> {
  const place = await makePlace(client, parent, 'name', data, options);
  return {
    order: counterOf(place.name),
    path: place.path,
    lost: place.guard.lost,
    release: () => place.leave(),
    [Symbol.asyncDispose]: () => place.leave(),
  };
}
