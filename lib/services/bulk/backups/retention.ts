import 'server-only';
import { createReadStream } from 'node:fs';
import { unlink } from 'node:fs/promises';
import path from 'node:path';
import type { DataLoss } from '@/lib/api/backups';
import { consoleHost } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { listBackups, type StoredBackup } from '@/lib/data/backup/folder';
import { keptForLosses } from '@/lib/data/backup/retention';
import { applyRetention, type BackupSeries } from '@/lib/data/backup/series';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { succession } from '../archive/succession';
import { isRetentionHeld } from './hold';
import type { BucketFolder } from './s3/bucket-folder';
import { backupStore, type Schedule } from './schedules';

/**
 * Applies the retention rule to the backups of a schedule. A failure is logged, and the next backup tries again. A new
 * console never expires the backups of a lost one, so that backups of an empty cluster cannot replace good ones.
 */

/** Files older than this time belong to the cluster that was at this address before. */
export const clusterReplacedAt = (cluster: string): number => lineageOf(cluster).setBack?.at ?? 0;

/** Returns the losses for which retention keeps files of a schedule, by the files' names. */
export function keptFilesOf({ id }: Schedule, files: readonly StoredBackup[]): Map<string, DataLoss> {
  const losses = backupStore().losses(id);
  const kept = keptForLosses(files.map((file) => ({ ...file, loss: losses.get(file.name) ?? null })));
  return new Map([...kept].map(([{ name }, loss]) => [name, loss]));
}

/** Why the last backup of a schedule deleted no old ones, by the schedule's id. */
export const retentionFaults = singleton('backupRetentionFaults', () => new Map<string, string>());

async function dropSurplus(
  schedule: Schedule,
  list: () => Promise<readonly StoredBackup[]>,
  { open, remove }: Pick<BackupSeries, 'open' | 'remove'>,
): Promise<void> {
  const { id, cluster, settings } = schedule;
  const { log } = consoleHost();
  try {
    const contents = backupStore().contents(cluster.id, settings.name);
    const files = await list();
    const newest = files[0] === undefined || contents.has(files[0].name) ? [] : [files[0].name];
    const series: BackupSeries = {
      files,
      written: [...contents.keys(), ...newest],
      losses: backupStore().losses(id),
      replacedAt: clusterReplacedAt(cluster.id),
      pathsOf: (file) => contents.get(file)?.paths ?? (file === files[0]?.name ? settings.paths : null),
      open,
      storeLoss(file, loss) {
        backupStore().putLoss(id, file, loss);
        if (loss === null) return;
        const fields = { event: 'backupKept', cluster: cluster.id, file, ...loss };
        log.warn(fields, 'data was lost after a backup, so retention keeps it');
      },
      async remove(file) {
        await remove(file);
        backupStore().removeLoss(id, file);
        log.info({ event: 'backupDropped', cluster: cluster.id, file }, 'an old backup was dropped');
      },
    };
    // A held schedule still compares its two newest files, to report a loss of data.
    await applyRetention(series, isRetentionHeld(id) ? Infinity : settings.keep);
    retentionFaults().delete(id);
  } catch (error) {
    const fields = { event: 'backupsNotDropped', cluster: cluster.id, schedule: settings.name, err: error };
    log.warn(fields, 'old backups could not be dropped');
    retentionFaults().set(id, `Old backups were not deleted. ${(error as Error).message}`);
  }
}

export async function dropSurplusFiles(schedule: Schedule): Promise<void> {
  const { id, localFolder, destination } = schedule;
  await dropSurplus(schedule, () => listBackups(localFolder, id), {
    open: (name) => createReadStream(path.join(localFolder, name)),
    async remove(name) {
      // No other console has the files that wait for an upload, and they must not fill the disk while the bucket is unreachable.
      if (destination === null) await succession().requireCurrent();
      await unlink(path.join(localFolder, name));
    },
  });
}

export async function dropSurplusObjects(schedule: Schedule, bucket: BucketFolder): Promise<void> {
  const list = async () => {
    await bucket.list();
    return (bucket.files ?? []).filter(({ mark }) => mark === schedule.id);
  };
  await dropSurplus(schedule, list, {
    open: (name) => bucket.read(name),
    async remove(name) {
      await succession().requireCurrent();
      await bucket.remove(name);
    },
  });
}
