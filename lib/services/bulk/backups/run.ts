import 'server-only';
import { mkdir, unlink } from 'node:fs/promises';
import path from 'node:path';
import { isApiError } from '@/lib/api/errors';
import { BackupError } from '@/lib/data/backup/error';
import { listBackups, surplusBackupsOf, type StoredBackup } from '@/lib/data/backup/folder';
import {
  incompleteCountOf,
  makeBackup,
  type MadeBackup,
  type SubtreeBackupProgress,
} from '@/lib/data/backup/make';
import { walkForBackup } from '@/lib/data/backup/subtrees';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import type { TreeOrigin } from '@/lib/data/subtree/source';
import { asApiError } from '@/lib/services/core/clusters/failures';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { withTree } from '@/lib/services/core/trees/source';
import type { StoredBackupRun } from './due';
import { defaultBackupFolder, type Schedule } from './schedules';

/** Makes one backup of a schedule, then deletes the files beyond its retention count. */

const stopped = 'it was stopped in the console';

export interface BackupWork {
  /** Updated while the backup runs. */
  readonly progress: SubtreeBackupProgress;
  readonly cancelled: () => boolean;
}

/** Files older than this time belong to the cluster that was at this address before. */
export const clusterReplacedAt = (cluster: string): number => lineageOf(cluster).setBack?.at ?? 0;

export async function runBackup(schedule: Schedule, work: BackupWork): Promise<StoredBackupRun> {
  const at = clock.now();
  const { progress } = work;
  const { paths } = schedule.settings;
  try {
    const made = await asPurpose(schedule.cluster.id, 'job', () => make(schedule, work));
    await dropSurplus(schedule);
    return {
      at,
      endedAt: clock.now(),
      file: made.name,
      nodes: made.nodes,
      unread: incompleteCountOf(progress),
      bytes: made.bytes,
      fault: null,
      paths,
      zxid: made.zxid,
    };
  } catch (error) {
    const fault = errorText(schedule, error);
    return {
      at,
      endedAt: clock.now(),
      file: null,
      nodes: progress.nodes,
      unread: incompleteCountOf(progress),
      bytes: 0,
      fault,
      paths,
    };
  }
}

async function make(
  { id, cluster, settings }: Schedule,
  work: BackupWork,
): Promise<MadeBackup & Pick<TreeOrigin, 'zxid'>> {
  const { folder, paths } = settings;
  // Only create the default folder. If a configured one is missing, its disk is not mounted.
  if (folder === defaultBackupFolder()) await mkdir(folder, { recursive: true });
  const lineage = lineageOf(cluster.id);
  const release = clusterSession(cluster).hold();
  try {
    // Opening a session reveals whether the cluster was replaced.
    await withReconnectRetry(cluster, work.cancelled, (client) => client.exists('/'));
    await lineage.wasReplacedSince(0);
    const at = clock.now();
    return await withTree(cluster, work.cancelled, async (tree) => {
      const nodes = async function* () {
        for await (const batch of walkForBackup(tree, paths, work.progress)) {
          if (work.cancelled()) break;
          yield batch;
        }
        // Verifying the file does not need the tree.
        tree.close();
        if (work.cancelled()) throw new BackupError(stopped);
        // A backup that mixes two clusters is useless.
        if (await lineage.wasReplacedSince(at))
          throw new BackupError('another cluster, or older data, was found at the address while it was read');
      };
      const { zxid } = tree.origin;
      const source = { cluster: cluster.id, root: commonAncestorOf(paths), zxid, nodes: nodes() };
      const made = await makeBackup(folder, { cluster: cluster.id, paths, mark: id }, source, work.progress);
      return { ...made, zxid };
    });
  } catch (error) {
    throw work.cancelled() ? new BackupError(stopped) : error;
  } finally {
    release();
  }
}

/** Keeps files from before the cluster was replaced, because they may be all that is left of it. */
async function dropSurplus({ id, cluster, settings }: Schedule): Promise<void> {
  const { folder, keep } = settings;
  const drop = async ({ name }: StoredBackup): Promise<void> => {
    await unlink(path.join(folder, name));
    consoleHost().log.info(
      { event: 'backupDropped', cluster: cluster.id, file: name },
      'an old backup was dropped',
    );
  };
  try {
    const own = await listBackups(folder, id);
    for (const file of surplusBackupsOf(
      own.filter(({ at }) => at >= clusterReplacedAt(cluster.id)),
      keep,
    ))
      await drop(file);
  } catch (error) {
    const fields = { event: 'backupsNotDropped', cluster: cluster.id, folder, err: error };
    consoleHost().log.warn(fields, 'old backups could not be dropped');
  }
}

function errorText({ cluster, settings }: Schedule, error: unknown): string {
  if (error instanceof BackupError) return `${error.message[0]!.toUpperCase()}${error.message.slice(1)}.`;
  const known = asApiError(error, clusterSession(cluster), settings.paths[0] ?? '/');
  if (isApiError(known)) return known.message;
  consoleHost().log.error({ event: 'backupFailed', cluster: cluster.id, err: error }, 'a backup failed');
  return 'An internal error occurred. See the console log for details.';
}
