import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import type { Database } from '@/server/processors/database';
import type { SnapshotSink } from '@/server/storage/contract';
import { listSnapshots } from '@/server/storage/blocking';
import type { SnapshotFile } from '@/server/storage/files';
import { readSnapshot } from '@/server/storage/snapshot-reader';
import { writeSnapshot } from '@/server/storage/snapshot-writer';

/**
 * The tree at the end of the history, saved to a file while the leader sends a new one, because memory has room for
 * only one. The file survives a crash, and stays until the two trees are compared.
 */
const never = 1n << 63n;

export class OldTree {
  private busy: Promise<void> = Promise.resolve();

  constructor(private readonly folder: string) {}

  keep(database: Database): Promise<void> {
    this.busy = this.busy.then(async () => {
      this.drop();
      mkdirSync(this.folder, { recursive: true, mode: 0o700 });
      const file = { snapDir: this.folder, compression: 'none', hasDigest: false, isUrgent: true } as const;
      await writeSnapshot(database.beginSnapshot(), file);
    });
    return this.busy;
  }

  private get mark(): string {
    return path.join(this.folder, 'replaced');
  }

  /** Records that a new tree at `zxid` is about to replace it on disk. */
  replacedBy(zxid: bigint): void {
    if (existsSync(this.folder)) writeFileSync(this.mark, String(zxid));
  }

  /** Whether the tree on disk, which is at `zxid`, is already the new one. */
  isReplacedAt(zxid: bigint): boolean {
    return existsSync(this.mark) && zxid >= BigInt(readFileSync(this.mark, 'utf8') || never);
  }

  private get file(): SnapshotFile | null {
    return existsSync(this.folder) ? (listSnapshots(this.folder).at(-1) ?? null) : null;
  }

  /** The saved tree's last transaction, or null if none is saved. */
  get zxid(): bigint | null {
    return this.file?.zxid ?? null;
  }

  /** Reads the saved tree, and yields to the event loop in between. Throws if the file is damaged. */
  async read(sink: SnapshotSink): Promise<void> {
    await readSnapshot(this.file!, sink, { pause: () => turn() });
  }

  drop(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
