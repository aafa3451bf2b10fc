import { open, readdir, stat, unlink } from 'node:fs/promises';
import path from 'node:path';
import { systemCodeOf } from '@/lib/base/system-code';
import { BackupError } from './error';
import { backupExtension } from './format';
import { isInFuture } from '@/lib/base/clock-history';

/**
 * Backup files are named like `2026-01-31T023000Z_prod_kafka_1f2e3d4c.jsonl.gz`: time, cluster, subtree and owner.
 * Several owners can share a folder, because each lists and deletes only its own files.
 */

export interface BackupOwner {
  /** The cluster's name in file names. */
  readonly cluster: string;
  readonly paths: readonly string[];
  /** Eight hexadecimal digits that identify the owner's files. Unique to the owner, and the same for all its backups. */
  readonly mark: string;
}

export interface StoredBackup {
  readonly name: string;
  readonly at: number;
  readonly bytes: number;
  /** False if some znodes could not be read. */
  readonly complete: boolean;
}

const wordMax = 60;
const incomplete = '_incomplete';
const namePattern =
  /^(\d{4}-\d\d-\d\d)T(\d\d)(\d\d)(\d\d)Z_[^_]+_[^_]+_([0-9a-f]{8})(_incomplete)?\.jsonl\.gz$/;
/** A file that has not been written to for this long was left by a killed process. */
const abandonedMs = 3_600_000;
export const unfinishedExtension = '.part';

/** Keeps letters, digits and dots, and replaces other characters with hyphens. */
function slugOf(text: string, fallback: string): string {
  const word = text.replace(/[^A-Za-z0-9.]+/g, '-').replace(/^[-.]+|[-.]+$/g, '');
  return word.slice(0, wordMax) || fallback;
}

export function backupFileName(owner: BackupOwner, at: number, complete: boolean): string {
  const time = new Date(at).toISOString().slice(0, 19).replaceAll(':', '');
  const [first = '/', ...more] = owner.paths;
  const subtree =
    slugOf(first, first === '/' ? 'all' : 'znode') + (more.length > 0 ? `-and-${more.length}-more` : '');
  const words = [`${time}Z`, slugOf(owner.cluster, 'cluster'), subtree, owner.mark];
  return `${words.join('_')}${complete ? '' : incomplete}${backupExtension}`;
}

/** Parses the name of a backup file. Returns null for other files. */
export function parseBackupName(name: string): { at: number; mark: string; complete: boolean } | null {
  const match = namePattern.exec(name);
  if (match === null) return null;
  const [, date, hours, minutes, seconds, mark = '', rest] = match;
  const at = Date.parse(`${date}T${hours}:${minutes}:${seconds}Z`);
  return Number.isNaN(at) ? null : { at, mark, complete: rest === undefined };
}

const reasons: Readonly<Record<string, (folder: string) => string>> = {
  ENOENT: (folder) => `the folder ${folder} does not exist; create it, or mount its disk`,
  ENOTDIR: (folder) => `${folder} is not a folder`,
  ENOSPC: (folder) => `there is no space left in ${folder}`,
  EDQUOT: (folder) => `the disk quota for ${folder} is used up`,
  EFBIG: (folder) => `the file is too large for ${folder}`,
  EACCES: (folder) => `this program may not write to ${folder}`,
  EPERM: (folder) => `this program may not write to ${folder}`,
  EROFS: (folder) =>
    `this program may only read ${folder}: the disk is mounted read-only, or the systemd unit does not allow it (ReadWritePaths)`,
  EIO: (folder) => `the disk of ${folder} reported an I/O error`,
  ESTALE: (folder) => `the network disk of ${folder} is gone; mount it again`,
};

/** Converts a disk error to a readable BackupError. Returns other errors unchanged. */
export function toFolderError(error: unknown, folder: string): unknown {
  const reason = reasons[systemCodeOf(error)];
  return reason === undefined ? error : new BackupError(reason(folder));
}

/** A file with a future date was made at an unknown time. It comes last, or it would be the newest until that date. */
export function newestFirst<File extends { readonly at: number }>(files: readonly File[]): File[] {
  const now = Date.now();
  return [...files].sort(
    (a, b) => Number(isInFuture(a.at, now)) - Number(isInFuture(b.at, now)) || b.at - a.at,
  );
}

/** Lists all backups in a folder, or those of one owner, newest first. Throws a BackupError on disk errors. */
export async function listBackups(folder: string, mark: string | null): Promise<StoredBackup[]> {
  try {
    const found = (await readdir(folder)).flatMap((name) => {
      const parts = parseBackupName(name);
      const isWanted = parts !== null && (mark === null || parts.mark === mark);
      return isWanted ? [{ name, at: parts.at, complete: parts.complete }] : [];
    });
    const sized = await Promise.all(
      found.map(async (file) => ({ ...file, bytes: await sizeOf(path.join(folder, file.name)) })),
    );
    return newestFirst(sized.flatMap(({ bytes, ...file }) => (bytes === null ? [] : [{ ...file, bytes }])));
  } catch (error) {
    throw toFolderError(error, folder);
  }
}

/** Returns null if the file was removed in the meantime. */
async function sizeOf(file: string): Promise<number | null> {
  const found = await stat(file).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return null;
    throw error;
  });
  return found?.size ?? null;
}

/** Removes the owner's unfinished files from earlier backups. */
export async function removeAbandoned(folder: string, mark: string, now: number): Promise<void> {
  for (const name of await readdir(folder)) {
    if (!name.endsWith(unfinishedExtension) || !name.includes(`_${mark}`)) continue;
    const file = path.join(folder, name);
    const found = await stat(file).catch(() => null);
    if (found !== null && now - found.mtimeMs > abandonedMs) await unlink(file).catch(() => undefined);
  }
}

/** Flushes a folder, so that a new file name survives a power loss. */
export async function syncFolder(folder: string): Promise<void> {
  // Windows cannot open folders, and some network disks cannot sync them.
  const handle = await open(folder, 'r').catch(() => null);
  await handle?.sync().catch(() => undefined);
  await handle?.close();
}
