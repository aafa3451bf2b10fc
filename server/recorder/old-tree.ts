import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import type { Database } from '@/server/processors/database';
import type { SnapshotSink } from '@/server/storage/contract';
import { listSnapshots, type SnapshotFile } from '@/server/storage/files';
import { readSnapshot } from '@/server/storage/snapshot-reader';
import { writeSnapshot } from '@/server/storage/snapshot-writer';

/**
 * The tree that the history ends with, kept in a file while the leader sends another one: memory has room for one. It is there until both are
 * compared, whatever ends the process.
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

  /** A new tree at `zxid` is about to take its place on the disk. */
  replacedBy(zxid: bigint): void {
    if (existsSync(this.folder)) writeFileSync(this.mark, String(zxid));
  }

  /** Whether the disk, which has a tree at `zxid`, has the new one. */
  isReplacedAt(zxid: bigint): boolean {
    return existsSync(this.mark) && zxid >= BigInt(readFileSync(this.mark, 'utf8') || never);
  }

  private get file(): SnapshotFile | null {
    return existsSync(this.folder) ? (listSnapshots(this.folder).at(-1) ?? null) : null;
  }

  /** Its last transaction; null where no tree is kept. */
  get zxid(): bigint | null {
    return this.file?.zxid ?? null;
  }

  /** Others work in between. Throws SnapshotDamage. */
  async read(sink: SnapshotSink): Promise<void> {
    await readSnapshot(this.file!, sink, { pause: () => turn() });
  }

  drop(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}
