import fs from 'node:fs';
import { systemDisk } from '@/server/storage/disk';
import { diskError, StorageError } from '@/server/storage/errors';
import { listSnapshots } from '@/server/storage/blocking';
import type { SnapshotFile } from '@/server/storage/files';
import { purgeable } from '@/server/storage/purge';
import { SnapshotDamage } from '@/server/storage/snapshot-reader';
import { folderUse } from '../folder-use';
import { snapshotDatabase } from './empty-database';
import type { LineOutput } from '@/lib/command/output';
import type { DataLocation } from './data-location';

/**
 * `zkData purge` works like Apache's zkCleanup, but counts a snapshot only after reading it completely. So the older
 * files that would replace a damaged one are kept. It may run while a server is running, because
 * the server needs no file that is older than a complete snapshot.
 */
export async function runPurge(
  location: DataLocation,
  retainCount: number,
  isDryRun: boolean,
  out: LineOutput,
  printError: (sentence: string) => void,
): Promise<void> {
  const kept: SnapshotFile[] = [];
  const snapshots = listSnapshots(location.snapDir).reverse();
  for (const snapshot of snapshots) {
    if (kept.length === retainCount) break;
    try {
      await snapshotDatabase(snapshot);
      kept.push(snapshot);
    } catch (error) {
      // The server's own purge may have removed it.
      if (!fs.existsSync(snapshot.path)) continue;
      if (!(error instanceof SnapshotDamage)) throw error;
      // Apache's server writes a snapshot under its final name.
      const isUnfinished = snapshot === snapshots[0] && folderUse([location.snapDir]).state === 'used';
      const fault = isUnfinished
        ? `${snapshot.path} is not readable, and the server may still be writing it`
        : error.message;
      printError(`${fault}; it does not count as one that is kept.`);
    }
  }
  if (kept.length < retainCount) {
    out.line(
      `Nothing is removed: ${location.snapDir} holds ${kept.length} readable snapshots, ${retainCount} are kept.`,
    );
    return;
  }
  const files = await purgeable(systemDisk, location, kept.at(-1)!.zxid);
  for (const { path } of files) {
    try {
      if (!isDryRun) fs.rmSync(path, { force: true });
    } catch (error) {
      throw error instanceof StorageError ? error : diskError('Purging', path, error);
    }
    out.line(`${isDryRun ? 'Would remove' : 'Removing'} ${path}`);
  }
  if (files.length === 0) out.line('There is nothing to remove.');
}
