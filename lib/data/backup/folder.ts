import { open, readdir, stat, unlink } from 'node:fs/promises';
import path from 'node:path';
import { BackupError } from './error';
import { backupExtension } from './format';

/**
 * Backups in a folder: `2026-01-31T023000Z_prod_kafka_1f2e3d4c.jsonl.gz`. Names sort by time and say cluster and subtree. The
 * last part is of whoever makes them, so that several may share a folder: each sees and drops its own alone.
 */

export interface BackupOwner {
  /** What the cluster is called in the names of files. */
  readonly cluster: string;
  readonly paths: readonly string[];
  /** Eight hexadecimal digits by which the owner knows its files: the same for each backup, and nobody else's. */
  readonly mark: string;
}

export interface StoredBackup {
  readonly name: string;
  readonly at: number;
  readonly bytes: number;
  /** False where some znodes could not be read. */
  readonly complete: boolean;
}

const wordMax = 60;
const incomplete = '_incomplete';
const namePattern =
  /^(\d{4}-\d\d-\d\d)T(\d\d)(\d\d)(\d\d)Z_[^_]+_[^_]+_([0-9a-f]{8})(_incomplete)?\.jsonl\.gz$/;
/** A file that nobody writes to for so long is left from a program that was killed. */
const abandonedMs = 3_600_000;
export const unfinishedExtension = '.part';

/** Letters, digits and dots; what else a path has becomes hyphens. */
function fileWord(text: string, otherwise: string): string {
  const word = text.replace(/[^A-Za-z0-9.]+/g, '-').replace(/^[-.]+|[-.]+$/g, '');
  return word.slice(0, wordMax) || otherwise;
}

export function backupFileName(owner: BackupOwner, at: number, complete: boolean): string {
  const time = new Date(at).toISOString().slice(0, 19).replaceAll(':', '');
  const [first = '/', ...more] = owner.paths;
  const subtree =
    fileWord(first, first === '/' ? 'all' : 'znode') + (more.length > 0 ? `-and-${more.length}-more` : '');
  const words = [`${time}Z`, fileWord(owner.cluster, 'cluster'), subtree, owner.mark];
  return `${words.join('_')}${complete ? '' : incomplete}${backupExtension}`;
}

/** When it was made and whose it is; null for other files. */
function partsOf(name: string): { at: number; mark: string; complete: boolean } | null {
  const match = namePattern.exec(name);
  if (match === null) return null;
  const [, date, hours, minutes, seconds, mark = '', rest] = match;
  return { at: Date.parse(`${date}T${hours}:${minutes}:${seconds}Z`), mark, complete: rest === undefined };
}

const reasons: Readonly<Record<string, (folder: string) => string>> = {
  ENOENT: (folder) => `the folder ${folder} does not exist; create it, or mount its disk`,
  ENOTDIR: (folder) => `${folder} is not a folder`,
  ENOSPC: (folder) => `there is no space left in ${folder}`,
  EDQUOT: (folder) => `the disk quota for ${folder} is used up`,
  EFBIG: (folder) => `${folder} takes no file of this size`,
  EACCES: (folder) => `this program may not write to ${folder}`,
  EPERM: (folder) => `this program may not write to ${folder}`,
  EROFS: (folder) =>
    `this program may only read ${folder}: the disk is mounted read-only, or the systemd unit does not allow it (ReadWritePaths)`,
  EIO: (folder) => `the disk of ${folder} fails`,
  ESTALE: (folder) => `the network disk of ${folder} is gone; mount it again`,
};

/** A failure of the disk as a sentence; others as they are. */
export function folderFault(error: unknown, folder: string): unknown {
  const reason = reasons[(error as NodeJS.ErrnoException | null)?.code ?? ''];
  return reason === undefined ? error : new BackupError(reason(folder));
}

/** The backups in a folder, newest first: all, or those of one owner. Throws a BackupError where it cannot be read. */
export async function listBackups(folder: string, mark: string | null): Promise<StoredBackup[]> {
  try {
    const found = (await readdir(folder)).flatMap((name) => {
      const parts = partsOf(name);
      const isWanted = parts !== null && (mark === null || parts.mark === mark);
      return isWanted ? [{ name, at: parts.at, complete: parts.complete }] : [];
    });
    const sized = await Promise.all(
      found.map(async (file) => ({ ...file, bytes: await sizeOf(path.join(folder, file.name)) })),
    );
    return sized
      .flatMap(({ bytes, ...file }) => (bytes === null ? [] : [{ ...file, bytes }]))
      .sort((a, b) => b.at - a.at);
  } catch (error) {
    throw folderFault(error, folder);
  }
}

/** Null for one that was removed meanwhile. */
async function sizeOf(file: string): Promise<number | null> {
  const found = await stat(file).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return null;
    throw error;
  });
  return found?.size ?? null;
}

/**
 * Which of these, newest first, are more than are to be kept. The newest that holds everything stays, however many came after it
 * that do not.
 */
export function surplusOf<File extends Pick<StoredBackup, 'complete'>>(
  files: readonly File[],
  keep: number,
): File[] {
  const newestComplete = files.find(({ complete }) => complete);
  return files.slice(Math.max(1, keep)).filter((file) => file !== newestComplete);
}

/** Removes what the owner's earlier backups left unfinished. */
export async function removeAbandoned(folder: string, mark: string, now: number): Promise<void> {
  for (const name of await readdir(folder)) {
    if (!name.endsWith(unfinishedExtension) || !name.includes(`_${mark}`)) continue;
    const file = path.join(folder, name);
    const found = await stat(file).catch(() => null);
    if (found !== null && now - found.mtimeMs > abandonedMs) await unlink(file).catch(() => undefined);
  }
}

/** Makes a new name in a folder last through a loss of power. */
export async function syncFolder(folder: string): Promise<void> {
  // Windows opens no folders, and some network disks sync none.
  const handle = await open(folder, 'r').catch(() => null);
  await handle?.sync().catch(() => undefined);
  await handle?.close();
}
