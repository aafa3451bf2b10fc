import { createReadStream } from 'node:fs';
import { readdir, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { sentenceOf, systemReason } from '@/lib/command/sentence';
import { OutputFile } from '@/lib/command/output-file';
import { dataLoss, type DataLoss } from '@/lib/api/backups';
import { listBackups, parseBackupName } from '@/lib/data/backup/folder';
import { applyRetention } from '@/lib/data/backup/series';
import { StorageError } from '@/server/storage/errors';
import { lossText } from './backup-text';
import type { LineOutput } from '@/lib/command/output';

/** `zkData backup --keep`. A note beside a backup records the loss after it, because the next backup is deleted in time. */

const noteExtension = '.kept';

/** Returns null if the backup has no valid note. */
export async function notedLossOf(backup: string): Promise<DataLoss | null> {
  try {
    return dataLoss.safeParse(JSON.parse(await readFile(backup + noteExtension, 'utf8'))).data ?? null;
  } catch (error) {
    if (error instanceof SyntaxError || (error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  }
}

/** Also removes the notes of backups that the user has deleted. */
async function readNotes(folder: string, mark: string): Promise<Map<string, DataLoss>> {
  const names = new Set(await readdir(folder));
  const losses = new Map<string, DataLoss>();
  for (const note of names) {
    const name = note.slice(0, -noteExtension.length);
    if (!note.endsWith(noteExtension) || parseBackupName(name)?.mark !== mark) continue;
    if (!names.has(name)) await rm(path.join(folder, note), { force: true });
    const loss = await notedLossOf(path.join(folder, name));
    if (loss !== null) losses.set(name, loss);
  }
  return losses;
}

export async function dropSurplus(
  folder: string,
  mark: string,
  keep: number,
  out: LineOutput,
): Promise<void> {
  const at = (name: string): string => path.join(folder, name);
  const storeLoss = async (name: string, loss: DataLoss | null): Promise<void> => {
    if (loss === null) return;
    await new OutputFile(at(name) + noteExtension, { mode: 0o666 }).write([`${JSON.stringify(loss)}\n`]);
  };
  const remove = async (name: string): Promise<void> => {
    for (const file of [at(name), at(name) + noteExtension])
      await rm(file, { force: true }).catch((cause: unknown) => {
        throw new StorageError(`${file} cannot be removed: ${systemReason(cause)}.`, { cause });
      });
    out.line(`removed ${at(name)}`);
  };
  try {
    const files = await listBackups(folder, mark);
    const losses = await readNotes(folder, mark);
    const open = (name: string) => createReadStream(at(name));
    const kept = await applyRetention({ files, losses, storeLoss, open, remove }, keep);
    for (const [name, loss] of kept)
      out.line(`kept ${at(name)}: made before ${lossText(loss)}. Delete it when you no longer need it.`);
  } catch (cause) {
    throw new StorageError(`The backup was written, but --keep failed: ${sentenceOf(cause)}`, { cause });
  }
}
