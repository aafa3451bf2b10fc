import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { KeeperError } from '@/lib/protocol/errors';
import { parentPath } from '@/lib/protocol/path';
import { follow, type Subscription } from './subscription';
import { ensurePath, getIfThere, type ZnodeOptions } from './waiting';

/** Configuration with many readers and few writers: a znode's value, published with a version check. */

export interface Published {
  readonly data: Buffer;
  readonly version: number;
  /** The transaction that created the znode. A recreated znode starts at version 0 again. */
  readonly czxid?: bigint;
}

export class Configuration {
  constructor(
    private readonly client: ZooKeeperClient,
    private readonly path: string,
    private readonly options: ZnodeOptions = {},
  ) {}

  /** Returns the current value, or null if nothing was published. */
  async read(): Promise<Published | null> {
    const found = await getIfThere(this.client, this.path);
    if (found === null) return null;
    const { version, czxid } = found.stat;
    return { data: found.data, version, czxid };
  }

  /**
   * Replaces the value that `read` returned (null if there was none), and returns the new version. Rejects with
   * BADVERSION, NONODE or NODEEXISTS if another client was faster. Rejects with a ConnectionFault of kind
   * `outcomeUnknown` if the reply was lost: read again in that case.
   */
  async publish(data: Uint8Array, before: Published | null): Promise<number> {
    const { client, path, options } = this;
    if (before !== null) {
      if (before.czxid !== undefined) await this.checkSame(before.czxid);
      return (await client.setData(path, data, before.version)).value.version;
    }
    await ensurePath(client, parentPath(path), options);
    return (await client.create(path, data, options.acl ?? openAcl, 'persistent')).value.stat.version;
  }

  /**
   * Checks that the znode was not recreated, because members compare only versions. `sync` lets a lagging member catch
   * up first. A znode that is recreated in the milliseconds between this check and the write is still overwritten.
   */
  private async checkSame(czxid: bigint): Promise<void> {
    const { client, path } = this;
    const [, { value }] = await Promise.all([client.sync(path), client.exists(path)]);
    if (value !== null && value.czxid !== czxid)
      throw new KeeperError('BADVERSION', { path, reason: 'it was deleted and recreated' });
  }

  /** Calls the listener with the current value (null if none), and after each write. Rapid updates may be skipped. */
  subscribe(
    listener: (published: Published | null) => void,
    onFault?: (error: unknown) => void,
  ): Subscription {
    const { client, path } = this;
    // A reconnection also reads the value, so duplicates must be suppressed.
    let lastWrite: string | null = null;
    return follow(
      client,
      path,
      async (owner) => {
        await client.exists(path, owner);
        return this.read();
      },
      (published) => {
        const write = published === null ? 'none' : `${published.czxid}:${published.version}`;
        if (write === lastWrite) return;
        lastWrite = write;
        listener(published);
      },
      onFault,
    );
  }
}
