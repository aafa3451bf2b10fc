import 'server-only';
import { existsSync } from 'node:fs';
import { clock } from '@/lib/config/clock';
import { singleton } from '@/lib/config/singleton';
import { BackupError } from '@/lib/data/backup/error';
import { listBackups, newestFirst, type StoredBackup } from '@/lib/data/backup/folder';
import { bucketFolderOf, missingDestination } from './s3/bucket-folder';
import { schedulesOf, type BackupSet } from './schedules';

/** Lists backup files. A network disk or a bucket may hang, so nobody waits for more than a few seconds. */

export interface ListedBackup extends StoredBackup {
  readonly inBucket?: true;
}

export interface FolderListing {
  /** Newest first. Null if the folder could not be read. */
  readonly files: readonly ListedBackup[] | null;
  readonly fault: string | null;
  /** When the folder began to fail, or 0 if it works. */
  readonly faultSince: number;
  /** The first listing of a bucket has not ended yet. */
  readonly isLoading?: boolean;
  /** A backup has ended since this listing began, so its file may be missing here. */
  readonly isOutdated?: boolean;
}

const waitMs = 3_000;
const unread: FolderListing = { files: null, fault: null, faultSince: 0 };

const listings = singleton('backupFolders', () => new Map<string, FolderListing>());
const pendingListings = singleton('backupFoldersRead', () => new Map<string, Promise<Found>>());

type Found = Pick<FolderListing, 'files' | 'fault'>;

/** Call this when a backup has written a file. The next reader does not share a listing that began earlier. */
export function outdateListing(id: string): void {
  pendingListings().delete(id);
  listings().set(id, { ...(listings().get(id) ?? unread), isOutdated: true });
}

function cache(id: string, { files, fault }: Found): FolderListing {
  const { faultSince } = listings().get(id) ?? unread;
  const read = { files, fault, faultSince: fault === null ? 0 : faultSince || clock.now() };
  listings().set(id, read);
  return read;
}

function begin(id: string, folder: string): Promise<Found> {
  const reading: Promise<Found> = listBackups(folder, id)
    .then(
      (files): Found => ({ files, fault: null }),
      (error: unknown): Found => ({ files: null, fault: folderErrorText(error) }),
    )
    .then((found) => {
      if (pendingListings().get(id) !== reading) return pendingListings().get(id) ?? begin(id, folder);
      pendingListings().delete(id);
      return cache(id, found);
    });
  pendingListings().set(id, reading);
  return reading;
}

export function folderErrorText(error: unknown): string {
  const text = (error as Error).message;
  return error instanceof BackupError ? `${text[0]!.toUpperCase()}${text.slice(1)}.` : text;
}

async function readLocalFolder({ id, localFolder: folder, destination }: BackupSet): Promise<void> {
  if (folder === null) return;
  // The folder for files that await their upload is created by the first backup.
  if (destination !== null && !existsSync(folder)) return void listings().delete(id);
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<Found>((resolve) => {
    const fault = `The folder ${folder} did not answer within ${waitMs / 1_000} s.`;
    timer = setTimeout(() => resolve(cache(id, { files: null, fault })), waitMs);
  });
  await Promise.race([pendingListings().get(id) ?? begin(id, folder), timeout]);
  clearTimeout(timer);
}

/** Returns the test for the marks of a set's files in its bucket. */
function ownerOf({ id, cluster, name, destination }: BackupSet): (mark: string) => boolean {
  if (name !== null) return (mark) => mark === id;
  const others = schedulesOf(cluster).filter((schedule) => schedule.destination === destination);
  return (mark) => !others.some((schedule) => schedule.id === mark);
}

/** Returns the cached listing, without reading a disk or a bucket. */
export function lastFolderListing(set: BackupSet): FolderListing {
  const local = listings().get(set.id) ?? unread;
  if (set.destination === null) return local;
  const bucket = bucketFolderOf(set.cluster.id, set.destination);
  const fault = bucket === null ? missingDestination(set.destination).message : bucket.fault;
  const listed = bucket?.files ?? null;
  const waiting = local.files ?? [];
  const owns = ownerOf(set);
  // An object whose file is still on the disk was not verified.
  const uploaded = (listed ?? [])
    .filter(({ name, mark }) => owns(mark) && !waiting.some((file) => file.name === name))
    .map((file): ListedBackup => ({ ...file, inBucket: true }));
  return {
    files: newestFirst([...waiting, ...uploaded]),
    fault: fault ?? local.fault,
    faultSince: local.faultSince,
    isLoading: listed === null && fault === null,
    isOutdated: local.isOutdated === true,
  };
}

export async function readFolder(set: BackupSet): Promise<FolderListing> {
  if (set.destination !== null) await bucketFolderOf(set.cluster.id, set.destination)?.refresh();
  await readLocalFolder(set);
  return lastFolderListing(set);
}
