import type { Readable } from 'node:stream';
import { SnapshotRejectedError } from '@/server/admin/server-actions';
import type { SnapshotFile } from '@/server/storage/files';
import { readSnapshot } from '@/server/storage/snapshot-reader';
import { formatZxid } from '@/lib/protocol/zxid';
import { receiveSnapshot } from './received-snapshot';
import { ServerNode } from './server-node';

/** A standalone server, where a transaction is committed as soon as it is on disk. */
export class StandaloneNode extends ServerNode {
  /** Applies the writes that are on disk: in slices while the server is serving, and otherwise all at once. */
  private finishSynced: (nowMs: number) => void = () => {};

  protected override async startServing(): Promise<void> {
    await this.recover();
    this.serve();
    await this.listener.listen();
  }

  private serve(): void {
    const { clock, database, listener, pipeline, storage } = this;
    const path = pipeline.primaryPath(database.tree.lastZxid, storage.log, () => clock.wallMs());
    let synced = 0;
    this.finishSynced = (nowMs) => {
      while (synced > 0 && !this.failed) {
        synced -= 1;
        path.finishNext(nowMs);
        if (synced > 0 && pipeline.isServing && listener.yieldTo(this.finishSynced)) return;
      }
    };
    storage.log.onSynced = (count) => {
      synced += count;
      listener.handle(() => this.finishSynced(listener.nowMs));
    };
    database.markExact();
    pipeline.serve(path);
  }

  /**
   * Verifies the whole snapshot before anything changes. The restored state gets the next zxid, or the snapshot's own
   * if that is higher. So zxids never decrease, and all clients can reconnect. Older snapshots and logs stay on disk.
   */
  protected override readonly restore = async (content: Readable): Promise<bigint> => {
    const { database, log } = this;
    const received = await receiveSnapshot(content, this.config.dataDir);
    try {
      await this.stopServing();
      const last = database.tree.lastZxid;
      const zxid = received.zxid > last ? received.zxid : last + 1n;
      await this.replaceState({ ...received, zxid }, last);
      log.info('A snapshot was restored.', { zxid: formatZxid(zxid), znodes: database.tree.nodes.size - 1 });
      return zxid;
    } finally {
      if (!this.failed && !this.pipeline.isServing) this.serve();
      await received.remove();
    }
  };

  /** Resolves once every accepted write is on disk and applied. */
  private async stopServing(): Promise<void> {
    const { listener, pipeline, storage } = this;
    listener.handle(() => {
      listener.dropClients();
      pipeline.stop();
      this.finishSynced(listener.nowMs);
    });
    await new Promise<void>((resolve) => storage.log.whenSynced(resolve));
    await storage.stopSnapshot();
  }

  private async replaceState(file: SnapshotFile, last: bigint): Promise<void> {
    const { database, storage } = this;
    try {
      await readSnapshot(file, database.beginRestore());
      const [ttl] = database.disabledTtls();
      if (ttl !== undefined)
        throw new SnapshotRejectedError(
          `The snapshot holds TTL znodes, such as ${ttl}; set extendedTypesEnabled=true.`,
        );
      database.recovered();
      database.markExact();
      await storage.installSnapshot();
    } catch (error) {
      await storage.truncate(last, true);
      database.recovered();
      throw error;
    }
  }
}
