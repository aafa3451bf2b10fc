import type { DataLoss } from '@/lib/api/backups';

/** The retention rule of the console and of `zkData backup --keep`, for folders and buckets. Pure. */

export interface RetainedBackup {
  readonly complete: boolean;
  /** Set if data was lost between this backup and the next one. */
  readonly loss: DataLoss | null;
}

/** How many losses keep a backup. Some applications delete most of their znodes regularly, so deletions count apart. */
const resetsMax = 4;
const deletionsMax = 2;

/** Picks the latest loss, and then those with the most znodes, so that a server that keeps losing its data displaces nothing. */
function pickLosses<File extends RetainedBackup>([latest, ...earlier]: readonly File[], max: number): File[] {
  if (latest === undefined) return [];
  const largest = earlier.reverse().sort((a, b) => b.loss!.nodesBefore - a.loss!.nodesBefore);
  return [latest, ...largest.slice(0, max - 1)];
}

/**
 * Returns the backups that are kept because of a loss, from a list that is newest first. If the last one before a loss
 * is incomplete, the last complete one is kept too.
 */
export function keptForLosses<File extends RetainedBackup>(files: readonly File[]): Map<File, DataLoss> {
  const deletions = files.filter(({ loss }) => loss?.kind === 'deleted');
  const resets = files.filter(({ loss }) => loss !== null && loss.kind !== 'deleted');
  const kept = new Map<File, DataLoss>();
  for (const file of [...pickLosses(resets, resetsMax), ...pickLosses(deletions, deletionsMax)]) {
    kept.set(file, file.loss!);
    const complete = files.slice(files.indexOf(file)).find((one) => one.complete);
    if (complete !== undefined) kept.set(complete, complete.loss ?? file.loss!);
  }
  return kept;
}

/** Returns the files to delete, from a list that is newest first. The newest complete backup is always kept. */
export function surplusBackupsOf<File extends RetainedBackup>(files: readonly File[], keep: number): File[] {
  const newestComplete = files.find(({ complete }) => complete);
  const kept = keptForLosses(files);
  return files.slice(Math.max(1, keep)).filter((file) => file !== newestComplete && !kept.has(file));
}
