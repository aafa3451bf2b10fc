import fs from 'node:fs';
import { copyFile, open } from 'node:fs/promises';
import path from 'node:path';
import { epochOf } from '@/lib/protocol/zxid';
import { syncFile, syncFileNow, syncFolderNow } from '@/lib/store/files/durable-file';
import type { Database } from '@/server/processors/database';
import { loadBase } from '@/server/source/base-tree';
import { membersIn } from '@/server/source/members';
import type { LoadOptions } from '@/server/source/source';
import { systemDisk, type Disk } from '@/server/storage/disk';
import { SnapshotDamage } from '@/server/storage/snapshot-reader';
import { writeSnapshot } from '@/server/storage/snapshot-writer';
import { specialPaths, type DataTree } from '@/server/tree/data-tree';
import { RecoverError } from './error';
import { fingerprintOf } from './new-tree';
import { fileMode, folderMode } from './out-folder';

/** Writes, verifies and syncs the data folders of all members. */

const compareBytes = 4 << 20;

/** Skips the snapshot's sync, which runs during the verification instead. */
const unsyncedDisk: Disk = {
  ...systemDisk,
  open: async (file, mode) => ({ ...(await systemDisk.open(file, mode)), sync: (done) => done(null) }),
};

const failed = (file: string, reason: string): RecoverError =>
  new RecoverError('verification', `The verification of ${file} failed: ${reason}. Check the disk.`);

async function copyAndCompare(original: string, copy: string): Promise<void> {
  await copyFile(original, copy);
  await using first = await open(original);
  await using second = await open(copy);
  const files = [first, second];
  const buffers = files.map(() => Buffer.allocUnsafe(Math.min(compareBytes, fs.statSync(original).size)));
  const next = async (index: number): Promise<Buffer> => {
    const { buffer, bytesRead } = await files[index]!.read(buffers[index]!, 0, buffers[index]!.length, null);
    return buffer.subarray(0, bytesRead);
  };
  for (let isRead = false; !isRead;) {
    const [left, right] = await Promise.all([next(0), next(1)]);
    if (!left.equals(right)) throw failed(copy, 'it differs from the first copy');
    isRead = left.length === 0;
  }
}

/** Waits for all, so that nothing still writes when a failed build cleans up. */
async function allOf(work: readonly Promise<void>[]): Promise<void> {
  for (const result of await Promise.allSettled(work)) if (result.status === 'rejected') throw result.reason;
}

async function copyToAll(snapshot: string, copies: readonly string[]): Promise<void> {
  let synced = syncFile(snapshot);
  for (const copy of copies) {
    await allOf([synced, copyAndCompare(snapshot, copy)]);
    synced = syncFile(copy);
  }
  await synced;
}

async function verify(file: string, zxid: bigint, fingerprint: string, options: LoadOptions): Promise<void> {
  const { database } = await loadBase({ path: file, zxid }, true, options).catch((error: unknown) => {
    throw error instanceof SnapshotDamage ? failed(file, 'it cannot be loaded') : error;
  });
  if (fingerprintOf(database.tree) !== fingerprint || database.sessions.size > 0)
    throw failed(file, 'it loads as another tree');
}

function writeNumber(file: string, text: string): void {
  fs.writeFileSync(file, text, { mode: fileMode, flag: 'wx' });
  syncFileNow(file);
}

/** Returns the ids in the tree's configuration, unless `guessed` has them all. */
export function idsFor({ nodes }: DataTree, guessed: readonly number[]): readonly number[] {
  const config = Buffer.from(nodes.data(nodes.find(specialPaths.config)) ?? []).toString();
  const stored = membersIn(config).map(({ id }) => Number(id));
  const isUsable = stored.every(Number.isSafeInteger) && stored.some((id) => !guessed.includes(id));
  return isUsable ? [...new Set(stored)].sort((a, b) => a - b) : guessed;
}

/** Clears `database`, so that memory holds only one tree during the verification. */
export async function writeMembers(
  database: Database,
  hasDigest: boolean,
  folders: readonly string[],
  options: LoadOptions,
): Promise<void> {
  const zxid = database.lastApplied;
  const snapDirs = folders.map((folder) => path.join(folder, 'version-2'));
  for (const folder of snapDirs) fs.mkdirSync(folder, { recursive: true, mode: folderMode });
  const target = { disk: unsyncedDisk, snapDir: snapDirs[0]!, compression: 'none', isUrgent: true } as const;
  database.markExact();
  const snapshot = await writeSnapshot(database.beginSnapshot(), { ...target, hasDigest });
  fs.chmodSync(snapshot, fs.statSync(snapshot).mode & fileMode);
  const fingerprint = fingerprintOf(database.tree);
  database.tree.clear();
  const copies = snapDirs.slice(1).map((folder) => path.join(folder, path.basename(snapshot)));
  await allOf([copyToAll(snapshot, copies), verify(snapshot, zxid, fingerprint, options)]);
  for (const [index, folder] of folders.entries()) {
    for (const name of ['acceptedEpoch', 'currentEpoch'])
      writeNumber(path.join(snapDirs[index]!, name), String(epochOf(zxid)));
    syncFolderNow(snapDirs[index]!);
    writeNumber(path.join(folder, 'myid'), `${path.basename(folder)}\n`);
    syncFolderNow(folder);
  }
}
