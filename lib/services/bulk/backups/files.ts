import 'server-only';
import { randomUUID } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { rm, unlink } from 'node:fs/promises';
import path from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ApiError } from '@/lib/api/errors';
import { toFolderError, type StoredBackup } from '@/lib/data/backup/folder';
import { backupHeadOf } from '@/lib/data/backup/read';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { setAuditPaths } from '@/lib/services/core/audit/context';
import { diskFull, makePrivateFolder, uploads } from '../transfer/uploads';
import { mayAccessBackup } from './access';
import { folderErrorText, readFolder, type FolderListing, type ListedBackup } from './listings';
import { headBytes, requireBucketFolder } from './s3/bucket-folder';
import { contentsOf, type BackupSet } from './schedules';
import { requireRevealed } from './secrets';
import { isDiskFailure } from '@/lib/store/sqlite/disk-failure';

/** Reads and deletes backup files for a caller, on a disk or in a bucket. */

export interface BackupFile extends StoredBackup {
  /** Null for a file in a bucket. */
  readonly path: string | null;
  /** Reads all of the file, or its first bytes. */
  readonly open: (bytes?: number) => Promise<Readable>;
  readonly remove: () => Promise<void>;
}

/**
 * Returns the files that the caller may access. Older files can cover other paths, if the schedule was changed or
 * reuses the name of a removed one.
 */
export function accessibleFiles(set: BackupSet, { files }: FolderListing): ListedBackup[] {
  const access = currentPermissions(set.cluster.id);
  const contents = contentsOf(set);
  return (files ?? []).filter(({ name }) => mayAccessBackup(access, contents.get(name)?.paths ?? null));
}

function fileOf({ cluster, destination, localFolder }: BackupSet, file: ListedBackup): BackupFile {
  const { name } = file;
  if (file.inBucket) {
    const bucket = requireBucketFolder(cluster.id, destination!);
    return {
      ...file,
      path: null,
      open: (bytes) => bucket.read(name, bytes),
      remove: () => bucket.remove(name),
    };
  }
  const local = path.join(localFolder!, name);
  return {
    ...file,
    path: local,
    open: (bytes = Infinity) => Promise.resolve(createReadStream(local, { end: bytes - 1 })),
    remove: () =>
      unlink(local).catch((error: unknown) => {
        throw new ApiError('NOT_KEPT', folderErrorText(toFolderError(error, localFolder!)), { name });
      }),
  };
}

/** Finds a file among those of the set, so that a caller cannot name any other file. Without a name, finds the newest. */
export async function findFile(set: BackupSet, name?: string): Promise<BackupFile> {
  let listing = await readFolder(set);
  const find = () => accessibleFiles(set, listing).find((file) => name === undefined || file.name === name);
  const isUncertain = listing.isLoading === true || listing.fault !== null;
  if (set.destination !== null && isUncertain && (name === undefined || find() === undefined)) {
    await requireBucketFolder(set.cluster.id, set.destination).list();
    listing = await readFolder(set);
  }
  const found = find();
  if (found !== undefined) return fileOf(set, found);
  if (name === undefined)
    throw new ApiError('UNKNOWN_BACKUP', `The schedule "${set.name ?? set.id}" has no backup yet.`);
  throw new ApiError(
    'UNKNOWN_BACKUP',
    listing.fault ?? `${set.location} no longer has a backup with this name.`,
    {
      name: name.slice(0, 300),
    },
  );
}

/** Returns the file if the caller may see all of its values. */
export async function allowedFile(set: BackupSet, name: string): Promise<BackupFile> {
  const file = await findFile(set, name);
  // The schedule may have had other paths when the file was made.
  const known = contentsOf(set).get(name)?.paths;
  // This also reports an unreachable bucket before a browser starts its download.
  const head = known && file.path !== null ? null : await backupHeadOf(await file.open(headBytes));
  const paths = known ?? [head?.root ?? '/'];
  await requireRevealed(set.cluster, file.open, paths);
  setAuditPaths(paths);
  return file;
}

export async function openFile(set: BackupSet, name: string) {
  const file = await allowedFile(set, name);
  return { file, stream: await file.open() };
}

/** Calls `use` with a path on the console's disk, unless it is cancelled first. A file in a bucket is downloaded for that time. */
export async function withLocalCopy(
  file: BackupFile,
  cancelled: () => boolean,
  use: (path: string) => Promise<void>,
): Promise<void> {
  if (file.path !== null) return use(file.path);
  const { folder } = uploads();
  makePrivateFolder(folder);
  const copy = path.join(folder, randomUUID());
  async function* chunks() {
    for await (const chunk of await file.open()) {
      if (cancelled()) return;
      yield chunk as Buffer;
    }
  }
  try {
    await pipeline(chunks, createWriteStream(copy, { mode: 0o600 }));
    if (!cancelled()) await use(copy);
  } catch (error) {
    throw isDiskFailure(error) ? diskFull(error) : error;
  } finally {
    await rm(copy, { force: true });
  }
}

export async function downloadFile(set: BackupSet, name: string): Promise<Response> {
  const { file, stream } = await openFile(set, name);
  const chunks = stream.iterator({ destroyOnReturn: true });
  const body = new ReadableStream<Uint8Array>({
    async pull(controller) {
      const { done, value } = (await chunks.next()) as IteratorResult<Uint8Array>;
      if (done === true) controller.close();
      else controller.enqueue(value);
    },
    cancel: () => void stream.destroy(),
  });
  return new Response(body, {
    headers: {
      'content-type': 'application/gzip',
      'content-length': String(file.bytes),
      'content-disposition': `attachment; filename="${file.name}"`,
      'cache-control': 'no-store',
    },
  });
}

export async function removeFile(set: BackupSet, name: string): Promise<void> {
  await (await findFile(set, name)).remove();
}
