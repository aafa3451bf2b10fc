import 'server-only';
import { rmSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { dayMs } from '@/lib/base/duration';
import { parseStored } from '@/lib/base/stored-json';
import { consoleHost } from '@/lib/config/host';
import { retentionNow } from '@/lib/config/retention-clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { watchesFolderName } from '@/lib/data/history/joined-history';
import { listSegments } from '@/lib/data/history/segments';
import type { Ensemble } from '@/lib/services/core/assignment/ensemble';
import { ensembleRegistry } from '@/lib/services/core/databases/ensembles';
import {
  keyWithoutOwner,
  ownerFileName,
  recorderFolderNames,
  recorderOwners,
  recordersFolder,
  writeOwnerFile,
} from '@/lib/services/core/databases/recorder-owners';
import { updateFile } from '@/lib/store/files/durable-file';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { databaseUsage, deviceOf, namesIn, totalOf, usageOf, type Usage } from './folder-usage';

/** The folders of all recorders. A running recorder limits its own folder, and the console limits the others. */

export interface RecorderFolder {
  readonly folder: string;
  /** The key of its ensemble's rows. */
  readonly key: string;
  /** Null if no cluster uses it. */
  readonly cluster: ClusterSettings | null;
  /** Null if it is unknown, or if the rows that name it have not moved to its id yet. */
  readonly ensemble: Ensemble | null;
  readonly device: number | null;
  readonly changes: Usage;
  /** Snapshots and logs, and the small files of the recorder's state. */
  readonly restore: Usage;
  /** The history of users' watches, and the last known values of their znodes. */
  readonly watched: Usage;
}

export const folderBytesOf = ({ changes, restore, watched }: RecorderFolder): number =>
  changes.bytes + restore.bytes + watched.bytes;

const retentionName = 'retention.json';
const notRestoreData = ['changes', watchesFolderName, retentionName, ownerFileName];
/** Release 0.6.0 wrote `notBefore` where it had only guessed the days. */
const storedRetention = z.object({ days: z.number().positive(), notBefore: z.number().default(0) });

/** Returns the key of the ensemble for each folder that exists. */
export function recorderFolderKeys(): Map<string, string> {
  const keys = recorderOwners();
  const owners = new Set(keys.values());
  // A folder that names no owner goes to the cluster of its name, unless that has another one.
  const keyOf = (name: string): string => keys.get(name) ?? (owners.has(name) ? keyWithoutOwner(name) : name);
  return new Map(recorderFolderNames().map((name) => [path.join(recordersFolder(), name), keyOf(name)]));
}

export async function recorderFolders(): Promise<RecorderFolder[]> {
  // These are read together, because ids can change while the folders are measured.
  const keys = recorderFolderKeys();
  const clusters = new Map(consoleHost().settings.clusters.map((one) => [one.id, one]));
  const registry = ensembleRegistry();
  const ensembles = new Map(registry.withholdsRows ? [] : registry.ensembles.map((one) => [one.key, one]));
  const found: RecorderFolder[] = [];
  for (const [folder, key] of keys) {
    const others = (await namesIn(folder)).filter((name) => !notRestoreData.includes(name));
    const restore = totalOf(await Promise.all(others.map((name) => usageOf(path.join(folder, name)))));
    const changes = await usageOf(path.join(folder, 'changes'));
    const device = await deviceOf(folder);
    const cluster = clusters.get(key) ?? null;
    const ensemble = ensembles.get(key) ?? null;
    const watched = await usageOf(path.join(folder, watchesFolderName));
    found.push({ folder, key, cluster, ensemble, device, changes, restore, watched });
  }
  return found;
}

export function noteOwner({ folder, ensemble }: RecorderFolder): void {
  if (ensemble !== null) tryWrite(() => writeOwnerFile(folder, ensemble));
}

function writeRetention(folder: string, retention: z.input<typeof storedRetention>): void {
  tryWrite(() => updateFile(path.join(folder, retentionName), JSON.stringify(retention)));
}

async function readRetention(folder: string): Promise<z.output<typeof storedRetention> | null> {
  try {
    return parseStored(
      storedRetention,
      await readFile(path.join(folder, retentionName), 'utf8'),
      'retention of a recorder',
    );
  } catch {
    return null;
  }
}

/** The cluster's settings are gone when it has been removed, so its folder has a copy of the retention. */
export async function noteRetention(folder: string, { history: { days } }: ClusterSettings): Promise<void> {
  const stored = await readRetention(folder);
  if (stored?.days !== days || stored.notBefore !== 0) writeRetention(folder, { days });
}

export const watchedPart = ({
  folder,
  watched,
}: RecorderFolder): Pick<RecorderFolder, 'folder' | 'changes'> => ({
  folder: path.join(folder, watchesFolderName),
  changes: watched,
});

/** Deletes the oldest files of changes. The newest one stays, because a recorder continues there. */
export async function trimChanges(
  { folder, changes }: Pick<RecorderFolder, 'folder' | 'changes'>,
  limits: { readonly bytes: number; readonly keptFrom: number },
): Promise<{ files: number; bytes: number }> {
  const deleted = { files: 0, bytes: 0 };
  for (const { file } of listSegments(path.join(folder, 'changes')).slice(0, -1)) {
    const usage = await databaseUsage(file);
    if (changes.bytes - deleted.bytes <= limits.bytes && usage.writtenAt >= limits.keptFrom) break;
    for (const suffix of ['', '-wal', '-shm']) await rm(`${file}${suffix}`, { force: true });
    deleted.files += 1;
    deleted.bytes += usage.bytes;
  }
  return deleted;
}

/** The values that users' watches have recorded expire also after the last watch has ended. */
export async function expireWatched(
  one: RecorderFolder,
  { history }: ClusterSettings,
  isWritten: () => boolean,
): Promise<void> {
  const part = watchedPart(one);
  const keptFrom = retentionNow() - history.days * dayMs;
  if (one.watched.writtenAt >= keptFrom) await trimChanges(part, { bytes: Infinity, keptFrom });
  else if (one.watched.bytes > 0 && !isWritten()) rmSync(part.folder, { recursive: true, force: true });
}

/** Applies the last known retention to the folder of a removed cluster. One that was removed before 0.6.0 has none, and stays. */
export async function ageOut(one: RecorderFolder): Promise<void> {
  const retention = await readRetention(one.folder);
  if (retention === null || retention.notBefore !== 0) return;
  const keptFrom = retentionNow() - retention.days * dayMs;
  const whole = totalOf([one.changes, one.restore, one.watched]);
  const isExpired = whole.writtenAt < keptFrom;
  if (isExpired) await rm(one.folder, { recursive: true, force: true });
  let bytes = isExpired ? whole.bytes : 0;
  for (const part of [one, watchedPart(one)])
    bytes += (await trimChanges(part, { bytes: Infinity, keptFrom })).bytes;
  if (bytes > 0)
    consoleHost().log.info(
      { event: 'recordingExpired', cluster: one.key, days: retention.days, bytes },
      'deleted expired recordings of a removed cluster',
    );
}
