import fs from 'node:fs';
import path from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { SnapshotRejectedError } from '@/server/admin/server-actions';
import { systemDisk, withFile } from '@/server/storage/disk';
import { StorageError } from '@/server/storage/errors';
import type { SnapshotCompression, SnapshotFile } from '@/server/storage/files';
import { unfinishedSnapshotName } from '@/server/storage/files';
import { checkSnapshot } from '@/server/storage/snapshot-check';

/** An uploaded snapshot, stored in a temporary file until it is restored. */
export interface ReceivedSnapshot extends SnapshotFile {
  remove(): Promise<void>;
}

/** No real snapshot has this zxid, so the temporary file cannot collide with one that is being written. */
const receivedZxid = 0xffff_ffff_ffff_ffffn;

const magics: readonly (readonly [string, SnapshotCompression])[] = [
  ['5a4b534e', 'none'],
  ['1f8b', 'gz'],
  ['82534e41505059', 'snappy'],
];

/** Detects the compression by the first bytes. Returns null if the file is not a snapshot. */
async function compressionOf(file: string): Promise<SnapshotCompression | null> {
  const first = Buffer.alloc(8);
  await withFile(systemDisk, file, 'read', (open) => open.read(first, 0, 0));
  return magics.find(([magic]) => first.toString('hex').startsWith(magic))?.[1] ?? null;
}

/** Saves the upload in the data folder, and verifies it. Throws a SnapshotRejectedError if it is invalid. */
export async function receiveSnapshot(content: Readable, dataDir: string): Promise<ReceivedSnapshot> {
  const file = path.join(dataDir, 'version-2', unfinishedSnapshotName(receivedZxid));
  const remove = (): Promise<void> => systemDisk.remove(file);
  try {
    await pipeline(content, fs.createWriteStream(file));
    const compression = await compressionOf(file);
    if (compression === null) throw new SnapshotRejectedError('The body is not a snapshot.');
    const zxid = await checkSnapshot({ path: file, zxid: 0n, compression });
    return { path: file, zxid, compression, remove };
  } catch (error) {
    await remove();
    if (error instanceof StorageError)
      throw new SnapshotRejectedError(error.message.replace(file, 'The snapshot'), { cause: error });
    throw error;
  }
}
