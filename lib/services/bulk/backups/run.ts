import 'server-only';
import { mkdir } from 'node:fs/promises';
import type { BackupPart } from '@/lib/api/backups';
import { isApiError } from '@/lib/api/errors';
import { roundTrip } from '@/lib/client/presence';
import { BackupError } from '@/lib/data/backup/error';
import {
  incompleteCountOf,
  makeBackup,
  type MadeBackup,
  type SubtreeBackupProgress,
} from '@/lib/data/backup/make';
import { walkForBackup } from '@/lib/data/backup/subtrees';
import { missingIn } from '@/lib/data/backup/write';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import type { TreeOrigin } from '@/lib/data/subtree/source';
import { asApiError } from '@/lib/services/core/clusters/failures';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { withReconnectRetry } from '@/lib/services/core/clusters/walk';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { isClusterUnreachable } from '@/lib/services/core/periodic/failure-cause';
import { withTree } from '@/lib/services/core/trees/source';
import { readBackupExtras } from '../transfer/backup-extras';
import { partialTestOf } from '../transfer/partial-znodes';
import type { StoredBackupRun } from './due';
import { dropSurplusFiles } from './retention';
import { defaultBackupFolder, type Schedule } from './schedules';
import { moveToBucket, type Uploading } from './upload';
import { requireRoomIn } from '@/lib/services/core/disk/refusal';

/** Makes one backup of a schedule, uploads it if it has a destination, then deletes the files beyond its retention count. */

const stopped = 'it was stopped in the console';

export interface BackupWork extends Uploading {
  /** Updated while the backup runs. */
  readonly progress: SubtreeBackupProgress;
}

type Made = MadeBackup & Pick<TreeOrigin, 'zxid'> & { readonly missing: readonly BackupPart[] };

export async function runBackup(schedule: Schedule, work: BackupWork): Promise<StoredBackupRun> {
  const at = clock.now();
  const { progress, signal } = work;
  const { cluster, destination, settings } = schedule;
  let made: Made | null = null;
  let fault: string | null = null;
  let wasUnreachable = false;
  try {
    made = await asPurpose(cluster.id, 'job', () => make(schedule, progress, () => signal.aborted));
    if (destination === null) await dropSurplusFiles(schedule);
    else await moveToBucket(schedule, destination, made, work);
  } catch (error) {
    fault = errorText(schedule, signal.aborted ? new BackupError(stopped) : error);
    wasUnreachable = isClusterUnreachable(error);
    if (made !== null)
      fault += " The file is kept on the console's disk, and is uploaded with the next backup.";
  }
  return {
    at,
    endedAt: clock.now(),
    file: made?.name ?? null,
    nodes: progress.nodes,
    unread: incompleteCountOf(progress),
    gaps: made?.gaps.slice(),
    bytes: made?.bytes ?? 0,
    fault,
    wasUnreachable,
    paths: settings.paths,
    zxid: made?.zxid ?? null,
    missing: made?.missing,
  };
}

async function make(
  { id, cluster, settings: { paths, exclude }, destination, localFolder: folder }: Schedule,
  progress: SubtreeBackupProgress,
  cancelled: () => boolean,
): Promise<Made> {
  // Only create the console's own folders. If a configured one is missing, its disk is not mounted.
  if (destination !== null || folder === defaultBackupFolder())
    await mkdir(folder, { recursive: true, mode: 0o700 });
  requireRoomIn(folder, 'No backup was made');
  const lineage = lineageOf(cluster.id);
  const release = clusterSession(cluster).hold();
  try {
    // Opening a session reveals whether the cluster was replaced.
    await withReconnectRetry(cluster, cancelled, roundTrip);
    await lineage.wasReplacedSince(0);
    const at = clock.now();
    return await withTree(cluster, cancelled, async (tree) => {
      const nodes = async function* () {
        for await (const batch of walkForBackup(tree, { paths, exclude }, progress)) {
          if (cancelled()) break;
          yield batch;
        }
        // Verifying the file does not need the tree.
        tree.close();
        if (cancelled()) throw new BackupError(stopped);
        // A backup that mixes two clusters is useless.
        if (await lineage.wasReplacedSince(at))
          throw new BackupError('another cluster, or older data, was found at the address while it was read');
      };
      const { zxid } = tree.origin;
      const root = commonAncestorOf(paths);
      const extras = await readBackupExtras(cluster, tree, root);
      const saved = { root, paths, exclude, isPartial: partialTestOf(cluster) };
      const source = { cluster: cluster.id, ...saved, zxid, ...extras, nodes: nodes() };
      const made = await makeBackup(folder, { cluster: cluster.id, paths, mark: id }, source, progress);
      return { ...made, zxid, missing: missingIn(extras) };
    });
  } finally {
    release();
  }
}

function errorText({ cluster, settings }: Schedule, error: unknown): string {
  if (error instanceof BackupError) return `${error.message[0]!.toUpperCase()}${error.message.slice(1)}.`;
  const known = asApiError(error, clusterSession(cluster), settings.paths[0] ?? '/');
  if (isApiError(known)) return known.message;
  consoleHost().log.error({ event: 'backupFailed', cluster: cluster.id, err: error }, 'a backup failed');
  return 'An internal error occurred. See the console log for details.';
}
