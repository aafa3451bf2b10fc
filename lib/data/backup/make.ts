import { randomUUID } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { rename, stat, unlink } from 'node:fs/promises';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { BackupError } from './error';
import {
  backupFileName,
  folderFault,
  removeAbandoned,
  syncFolder,
  unfinishedExtension,
  type BackupOwner,
  type StoredBackup,
} from './folder';
import type { BackupHead } from './format';
import { packed } from './pack';
import { openBackup } from './read';
import type { MaskedCount } from './subtrees';
import { backupText, type BackupSource, type BackupTold } from './write';

/**
 * One backup from a cluster to a folder. It gets its name once it is whole, on disk, and was read back: whatever has the name of
 * a backup is one.
 */

export interface MadeBackup extends StoredBackup {
  readonly nodes: number;
}

export type ToldOfSubtrees = BackupTold & MaskedCount;

/** What was not read, or not in full. */
export const lackingIn = ({ unread, masked }: ToldOfSubtrees): number => unread + masked;

/** Znodes may hold secrets. */
const fileMode = 0o600;

export interface CheckedBackup {
  readonly head: BackupHead;
  readonly nodes: number;
  readonly unread: number;
}

/** Reads a backup to its end; throws a BackupError where it is not whole, or its checksum differs. */
export async function checkBackup(file: string): Promise<CheckedBackup> {
  const { head, batches } = await openBackup(createReadStream(file));
  let [nodes, unread] = [0, 0];
  for await (const batch of batches) {
    nodes += batch.nodes.length;
    unread += batch.unread.length;
  }
  return { head, nodes, unread };
}

/**
 * Writes and checks a file, whose name is asked for again once it is known what could be read. Leaves nothing where it fails.
 */
export async function writeBackupFile(
  folder: string,
  nameOf: () => string,
  source: BackupSource,
  told: BackupTold,
): Promise<string> {
  const unfinished = path.join(
    /* turbopackIgnore: true */ folder,
    `${nameOf()}.${randomUUID().slice(0, 8)}${unfinishedExtension}`,
  );
  try {
    const disk = createWriteStream(unfinished, { flags: 'wx', mode: fileMode, flush: true });
    await pipeline(packed(backupText(source, told)), disk);
    if (told.nodes === 0) throw new BackupError('no znode could be read: check the credentials');
    const read = await checkBackup(unfinished);
    if (read.nodes !== told.nodes || read.unread !== told.unread)
      throw new BackupError(`read back it has ${read.nodes} znodes, and ${told.nodes} were written`);
    const name = nameOf();
    await rename(unfinished, path.join(/* turbopackIgnore: true */ folder, name));
    await syncFolder(folder);
    return name;
  } catch (error) {
    await unlink(unfinished).catch(() => undefined);
    throw folderFault(error, folder);
  }
}

/** The same under a name of the owner's. */
export async function makeBackup(
  folder: string,
  owner: BackupOwner,
  source: BackupSource,
  told: ToldOfSubtrees,
): Promise<MadeBackup> {
  const began = Date.now();
  await removeAbandoned(folder, owner.mark, began).catch((error: unknown) => {
    throw folderFault(error, folder);
  });
  const nameOf = (): string => backupFileName(owner, began, lackingIn(told) === 0);
  const name = await writeBackupFile(folder, nameOf, source, told);
  const { size } = await stat(path.join(/* turbopackIgnore: true */ folder, name));
  const at = Math.floor(began / 1_000) * 1_000;
  return { name, at, bytes: size, complete: lackingIn(told) === 0, nodes: told.nodes };
}
