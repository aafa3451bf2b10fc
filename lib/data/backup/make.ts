import { randomUUID } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { rename, stat, unlink } from 'node:fs/promises';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { absolutePath } from '@/lib/protocol/path';
import { BackupError } from './error';
import {
  backupFileName,
  toFolderError,
  removeAbandoned,
  syncFolder,
  unfinishedExtension,
  type BackupOwner,
  type StoredBackup,
} from './folder';
import { hasHiddenDigest, type BackupHead } from './format';
import { gzipText } from './pack';
import { openBackup } from './read';
import { isExcludedIn } from './scope';
import type { MaskedCount } from './subtrees';
import type { Chunks } from './text-lines';
import { backupText, type BackupSource, type BackupProgress } from './write';

/**
 * Writes one backup of a cluster to a folder. The file gets its final name only after it is complete, flushed and
 * verified, so every file with a backup's name is valid.
 */

export interface MadeBackup extends StoredBackup, Pick<CheckedBackup, 'gaps'> {
  readonly nodes: number;
}

export type SubtreeBackupProgress = BackupProgress & MaskedCount;

/** Counts the znodes that could not be read, or only in part. */
export const incompleteCountOf = ({
  unread,
  masked,
}: Pick<SubtreeBackupProgress, 'unread' | 'masked'>): number => unread + masked;

/** Znodes may hold secrets. */
const fileMode = 0o600;

export interface CheckedBackup extends MaskedCount {
  readonly head: BackupHead;
  readonly nodes: number;
  /** Excluded subtrees do not count. */
  readonly unread: number;
  /** The first znodes that could not be read, or only in part. */
  readonly gaps: readonly string[];
}

const gapsNamedMax = 10;

/** Reads a backup to its end. Throws a BackupError if it is truncated or its checksum differs. */
export async function checkBackup(file: string | Chunks): Promise<CheckedBackup> {
  const { head, batches, unlistedUnread } = await openBackup(
    typeof file === 'string' ? createReadStream(file) : file,
  );
  let nodes = 0;
  let unread = 0;
  let masked = 0;
  const gaps: string[] = [];
  const slice = new TimeSlice();
  for await (const batch of batches) {
    await slice.yieldIfDue();
    nodes += batch.nodes.length;
    const undeclared = batch.unread.filter((one) => !isExcludedIn(head, one));
    const hidden = batch.nodes.filter(({ node }) => hasHiddenDigest(node)).map(({ node }) => node.path);
    unread += undeclared.length;
    masked += hidden.length;
    for (const one of undeclared.concat(hidden).slice(0, gapsNamedMax - gaps.length))
      gaps.push(absolutePath(head.root, one));
  }
  return { head, nodes, unread: unread + unlistedUnread(), masked, gaps };
}

/** Writes and verifies a file, or leaves nothing. Calls `nameOf` again at the end, when completeness is known. */
export async function writeBackupFile(
  folder: string,
  nameOf: () => string,
  source: BackupSource,
  progress: BackupProgress,
): Promise<Pick<MadeBackup, 'name' | 'gaps'>> {
  const unfinished = path.join(
    /* turbopackIgnore: true */ folder,
    `${nameOf()}.${randomUUID().slice(0, 8)}${unfinishedExtension}`,
  );
  try {
    const disk = createWriteStream(unfinished, { flags: 'wx', mode: fileMode, flush: true });
    await pipeline(gzipText(backupText(source, progress)), disk);
    if (progress.nodes === 0) throw new BackupError('no znode could be read: check the credentials');
    const read = await checkBackup(unfinished);
    if (read.nodes !== progress.nodes || read.unread !== progress.unread)
      throw new BackupError(`the saved file has ${read.nodes} znodes, but ${progress.nodes} were written`);
    const name = nameOf();
    await rename(unfinished, path.join(/* turbopackIgnore: true */ folder, name));
    await syncFolder(folder);
    return { name, gaps: read.gaps };
  } catch (error) {
    await unlink(unfinished).catch(() => undefined);
    throw toFolderError(error, folder);
  }
}

/** Like `writeBackupFile`, with a file name derived from the owner. */
export async function makeBackup(
  folder: string,
  owner: BackupOwner,
  source: BackupSource,
  progress: SubtreeBackupProgress,
): Promise<MadeBackup> {
  const began = Date.now();
  await removeAbandoned(folder, owner.mark, began).catch((error: unknown) => {
    throw toFolderError(error, folder);
  });
  const nameOf = (): string => backupFileName(owner, began, incompleteCountOf(progress) === 0);
  const { name, gaps } = await writeBackupFile(folder, nameOf, source, progress);
  const { size } = await stat(path.join(/* turbopackIgnore: true */ folder, name));
  const at = Math.floor(began / 1_000) * 1_000;
  return { name, at, bytes: size, complete: incompleteCountOf(progress) === 0, nodes: progress.nodes, gaps };
}
