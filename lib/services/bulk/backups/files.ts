import 'server-only';
import { createReadStream } from 'node:fs';
import { unlink } from 'node:fs/promises';
import path from 'node:path';
import { ApiError } from '@/lib/api/errors';
import { BackupError } from '@/lib/data/backup/error';
import { toFolderError, listBackups, type StoredBackup } from '@/lib/data/backup/folder';
import { backupHeadOf } from '@/lib/data/backup/read';
import { clock } from '@/lib/config/clock';
import { processSingleton } from '@/lib/config/host';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { setAuditPaths } from '@/lib/services/core/audit/context';
import { mayAccessBackup } from './access';
import { backupStore, type Schedule } from './schedules';
import { requireRevealed } from './secrets';

/** Accesses the backup files of schedules. A network disk may hang, so listings time out after a few seconds. */

export interface FolderListing {
  /** Newest first. Null if the folder could not be read. */
  readonly files: readonly StoredBackup[] | null;
  readonly fault: string | null;
  /** When the folder began to fail, or 0 if it works. */
  readonly faultSince: number;
}

const headBytes = 65_536;
const waitMs = 3_000;
const unread: FolderListing = { files: null, fault: null, faultSince: 0 };

const listings = () => processSingleton('backupFolders', () => new Map<string, FolderListing>());
const pendingListings = () => processSingleton('backupFoldersRead', () => new Map<string, Promise<Found>>());

/** Returns the cached listing without reading the disk. */
export const lastFolderListing = ({ id }: Schedule): FolderListing => listings().get(id) ?? unread;

type Found = Pick<FolderListing, 'files' | 'fault'>;

function cache(schedule: Schedule, { files, fault }: Found): FolderListing {
  const { faultSince } = lastFolderListing(schedule);
  const read = { files, fault, faultSince: fault === null ? 0 : faultSince || clock.now() };
  listings().set(schedule.id, read);
  return read;
}

function begin(schedule: Schedule): Promise<Found> {
  const { id, settings } = schedule;
  const reading = listBackups(settings.folder, id)
    .then(
      (files): Found => ({ files, fault: null }),
      (error: unknown): Found => ({ files: null, fault: errorText(error) }),
    )
    .then((found) => {
      pendingListings().delete(id);
      return cache(schedule, found);
    });
  pendingListings().set(id, reading);
  return reading;
}

function errorText(error: unknown): string {
  const text = (error as Error).message;
  return error instanceof BackupError ? `${text[0]!.toUpperCase()}${text.slice(1)}.` : text;
}

export async function readFolder(schedule: Schedule): Promise<FolderListing> {
  const { folder } = schedule.settings;
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<Found>((resolve) => {
    const fault = `The folder ${folder} did not answer within ${waitMs / 1_000} s.`;
    timer = setTimeout(() => resolve({ files: null, fault }), waitMs);
  });
  const found = await Promise.race([pendingListings().get(schedule.id) ?? begin(schedule), timeout]);
  clearTimeout(timer);
  return cache(schedule, found);
}

/**
 * Returns the files that the caller may access. Older files can cover other paths, if the schedule was changed or
 * reuses the name of a removed one.
 */
export function accessibleFiles(
  { cluster, settings }: Schedule,
  files: readonly StoredBackup[],
): StoredBackup[] {
  const access = currentPermissions(cluster.id);
  const contents = backupStore().contents(cluster.id, settings.name);
  return files.filter(({ name }) => mayAccessBackup(access, contents.get(name)?.paths ?? null));
}

/** Finds a file among those of the schedule, so that a caller cannot name any other file. */
export async function findFile(
  schedule: Schedule,
  name: string,
): Promise<StoredBackup & { readonly path: string }> {
  const { files, fault } = await readFolder(schedule);
  const found = accessibleFiles(schedule, files ?? []).find((file) => file.name === name);
  if (found !== undefined) return { ...found, path: path.join(schedule.settings.folder, found.name) };
  throw new ApiError(
    'UNKNOWN_BACKUP',
    fault ?? `${schedule.settings.folder} no longer has a backup with this name.`,
    {
      name: name.slice(0, 300),
    },
  );
}

/** Returns the file if the caller may see all of its values. */
export async function allowedFile(schedule: Schedule, name: string) {
  const { cluster, settings } = schedule;
  const file = await findFile(schedule, name);
  // The schedule may have had other paths when the file was made.
  const known = backupStore().contents(cluster.id, settings.name).get(name)?.paths;
  const paths = known ?? [
    (await backupHeadOf(createReadStream(file.path, { end: headBytes - 1 })))?.root ?? '/',
  ];
  await requireRevealed(cluster, file.path, paths);
  setAuditPaths(paths);
  return file;
}

export async function openFile(schedule: Schedule, name: string) {
  const file = await allowedFile(schedule, name);
  return { file, stream: createReadStream(file.path) };
}

export async function downloadFile(schedule: Schedule, name: string): Promise<Response> {
  const { file, stream } = await openFile(schedule, name);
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

export async function removeFile(schedule: Schedule, name: string): Promise<void> {
  const file = await findFile(schedule, name);
  try {
    await unlink(file.path);
  } catch (error) {
    throw new ApiError('NOT_KEPT', errorText(toFolderError(error, schedule.settings.folder)), { name });
  }
}
