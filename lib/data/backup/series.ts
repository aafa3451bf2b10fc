import type { Readable } from 'node:stream';
import type { DataLoss } from '@/lib/api/backups';
import { isInFuture } from '@/lib/base/clock-history';
import { BackupError } from './error';
import type { StoredBackup } from './folder';
import { lossBetween, type LossOptions } from './loss';
import { checkBackup } from './make';
import { openBackup } from './read';
import { keptForLosses, surplusBackupsOf } from './retention';

/** Applies the retention rule to the backups of one owner. No file is deleted before it was compared with the next one. */

export interface BackupSeries extends Pick<LossOptions, 'replacedAt'> {
  /** Newest first. */
  readonly files: readonly StoredBackup[];
  /** The stored results of earlier comparisons, by the older file's name. Null means that nothing was lost. */
  readonly losses: ReadonlyMap<string, DataLoss | null>;
  readonly storeLoss: (name: string, loss: DataLoss | null) => Promise<void> | void;
  /** The names of files in the order in which they were written, as far as that is known. It overrules their dates. */
  readonly written?: readonly string[];
  readonly pathsOf?: (name: string) => LossOptions['paths'];
  readonly open: (name: string) => Promise<Readable> | Readable;
  readonly remove: (name: string) => Promise<void>;
}

type Comparable = Pick<BackupSeries, 'open' | 'pathsOf' | 'replacedAt'>;

export async function compareFiles(
  series: Comparable,
  earlier: string,
  later: string,
): Promise<DataLoss | null> {
  // Only the first line is needed of the later file for now, and a bucket would close a connection that waits.
  const start = await series.open(later);
  const { head } = await openBackup(start).finally(() => start.destroy());
  async function* batches() {
    yield* (await openBackup(await series.open(later))).batches;
  }
  const options = { replacedAt: series.replacedAt, paths: series.pathsOf?.(later) };
  return lossBetween(await openBackup(await series.open(earlier)), { head, batches: batches() }, options);
}

function nullIfDamaged(error: unknown): null {
  if (error instanceof BackupError) return null;
  throw error;
}

/** Compares a file with the first of the candidates that is not damaged. A damaged file is not worth keeping. */
async function lossAfter(
  series: BackupSeries,
  name: string,
  candidates: readonly StoredBackup[],
): Promise<DataLoss | null> {
  for (const next of candidates) {
    try {
      return await compareFiles(series, name, next.name);
    } catch (error) {
      nullIfDamaged(error);
      if ((await checkBackup(await series.open(name)).catch(nullIfDamaged)) === null) return null;
    }
  }
  return null;
}

/** Returns undefined if the result must wait for the next complete backup, because an unread subtree may hide a loss. */
async function findLoss(
  series: BackupSeries,
  index: number,
  losses: BackupSeries['losses'],
): Promise<DataLoss | null | undefined> {
  const { name, complete } = series.files[index]!;
  const later = series.files.slice(0, index).reverse();
  const loss = await lossAfter(series, name, later);
  if (loss !== null || !complete || later[0]!.complete) return loss;
  const nextComplete = later.findIndex((file) => file.complete);
  if (nextComplete < 0) return undefined;
  const isNoted = later.slice(0, nextComplete).some((file) => losses.get(file.name));
  return isNoted ? null : lossAfter(series, name, later.slice(nextComplete));
}

/** Reorders the files whose order is known, within the places that they have. */
function inWrittenOrder({ files, written = [] }: BackupSeries): StoredBackup[] {
  const ranks = new Map(written.map((name, index) => [name, index]));
  const known = files.filter(({ name }) => ranks.has(name));
  known.sort((a, b) => ranks.get(a.name)! - ranks.get(b.name)!);
  return files.map((file) => (ranks.has(file.name) ? known.pop()! : file));
}

/** Deletes the surplus files. Returns the losses for which files are kept, by the files' names. */
export async function applyRetention(listed: BackupSeries, keep: number): Promise<Map<string, DataLoss>> {
  const series = { ...listed, files: inWrittenOrder(listed) };
  const losses = new Map(series.losses);
  for (const [index, { name, at }] of series.files.entries()) {
    // The previous backup is compared at once, so that a loss is reported when it is found.
    if (losses.has(name) || (index !== 1 && index < Math.max(1, keep))) continue;
    // Its successor is unknown, and an older file in that role would look like a loss.
    if (index > 1 && isInFuture(at, Date.now()) && series.written?.includes(name) !== true) continue;
    const loss = await findLoss(series, index, losses);
    if (loss === undefined) continue;
    await series.storeLoss(name, loss);
    losses.set(name, loss);
  }
  const files = series.files.map((file) => ({ ...file, loss: losses.get(file.name) ?? null }));
  // Oldest first, so that an interruption leaves each remaining file with its next one.
  for (const { name } of surplusBackupsOf(files, keep).reverse()) await series.remove(name);
  return new Map([...keptForLosses(files)].map(([{ name }, loss]) => [name, loss]));
}
