import { randomUUID } from 'node:crypto';
import { createReadStream, createWriteStream, rmSync } from 'node:fs';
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
export const backupFileMode = 0o600;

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

/** Yields the bytes of a backup. */
export async function* packedBackup(source: BackupSource, progress: BackupProgress): AsyncGenerator<Buffer> {
  yield* gzipText(backupText(source, progress));
  if (progress.nodes === 0) throw new BackupError('no znode could be read: check the credentials');
}

/** Reads a new backup back. Throws a BackupError if it differs from what was written. */
export async function checkWritten(file: string, progress: BackupProgress): Promise<CheckedBackup> {
  const read = await checkBackup(file);
  if (read.nodes !== progress.nodes || read.unread !== progress.unread)
    throw new BackupError(`the saved file has ${read.nodes} znodes, but ${progress.nodes} were written`);
  return read;
}

/** Writes and verifies a file, or leaves nothing. A command passes `onInterrupt`, so that this also holds after a signal. */
export async function makeBackup(
  folder: string,
  owner: BackupOwner,
  source: BackupSource,
  progress: SubtreeBackupProgress,
  onInterrupt?: (cleanUp: () => void) => Disposable,
): Promise<MadeBackup> {
  const began = Date.now();
  const isComplete = (): boolean => incompleteCountOf(progress) === 0;
  const pathOf = (name: string): string => path.join(/* turbopackIgnore: true */ folder, name);
  const draftName = `${backupFileName(owner, began, true)}.${randomUUID().slice(0, 8)}${unfinishedExtension}`;
  const unfinished = pathOf(draftName);
  using _guard = onInterrupt?.(() => rmSync(unfinished, { force: true }));
  try {
    await removeAbandoned(folder, owner.mark, began);
    const disk = createWriteStream(unfinished, { flags: 'wx', mode: backupFileMode, flush: true });
    await pipeline(packedBackup(source, progress), disk);
    const { gaps, nodes } = await checkWritten(unfinished, progress);
    const { size } = await stat(unfinished);
    const name = backupFileName(owner, began, isComplete());
    await rename(unfinished, pathOf(name));
    await syncFolder(folder);
    return { name, at: Math.floor(began / 1_000) * 1_000, bytes: size, complete: isComplete(), nodes, gaps };
  } catch (error) {
    await unlink(unfinished).catch(() => undefined);
    throw toFolderError(error, folder);
  }
}
