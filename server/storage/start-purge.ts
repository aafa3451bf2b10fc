import { statfs } from 'node:fs/promises';
import { systemDisk, type Disk } from './disk';
import { removeUnfinished, snapshotsOn, type Folders } from './files';
import { loadFirstReadable, snapshotsForState } from './loader';
import { lockHolder } from './lock';
import { existingFolders } from './open-folders';
import { purge } from './purge';
import { checkSnapshot } from './snapshot-check';
import type { StorageEvents, StorageSettings } from './storage';

/**
 * The purge of a start. It comes before the first write, because a full disk has no room even for the lock.
 *
 * Invariants: it creates no file; it removes nothing while a running server holds either folder; and it keeps the newest
 * readable snapshot with all later logs, so the recovery has the same result as without it.
 */

export type PurgeSettings = Pick<
  StorageSettings,
  'dataDir' | 'dataLogDir' | 'autopurgeSnapRetainCount' | 'autopurgePurgeIntervalHours'
>;

/** After this time, a slow purge continues beside the requests if the disks have room. */
const waitMaxMs = 500;
/** The room for logs and small files. A member may also need a snapshot from its leader, and then write its own. */
const room = { bytes: 256 << 20, snapshots: 2, files: 100 };

/** As for the lock itself, a holder that cannot be checked counts as gone: every restarted container leaves one. */
const isHeld = ({ snapDir, logDir }: Folders): boolean =>
  [snapDir, logDir].some((folder) => lockHolder(folder)?.state === 'running');

async function newestReadable(disk: Disk, { snapDir }: Folders): Promise<bigint | null> {
  return loadFirstReadable(
    snapshotsForState(await snapshotsOn(disk, snapDir)),
    (snapshot) => checkSnapshot(snapshot).then(() => snapshot.zxid),
    // The recovery reports the damage.
    () => {},
  );
}

async function hasRoom(disk: Disk, { snapDir, logDir }: Folders): Promise<boolean> {
  const newest = (await snapshotsOn(disk, snapDir)).at(-1);
  const snapshotBytes = (newest && (await disk.stat(newest.path)))?.size ?? 0;
  for (const folder of [snapDir, logDir]) {
    const { bavail, bsize, ffree, files } = await statfs(folder);
    if (bavail * bsize < room.bytes + room.snapshots * snapshotBytes) return false;
    // Some file systems have no limit on files, and report 0.
    if (files > 0 && ffree < room.files) return false;
  }
  return true;
}

/** Returns true if a purge is still due after the recovery. A failure is only a warning. */
export async function purgeAtStart(
  settings: PurgeSettings,
  events: Pick<StorageEvents, 'warn' | 'onPurge'>,
  disk: Disk = systemDisk,
): Promise<boolean> {
  if (settings.autopurgePurgeIntervalHours <= 0) return false;
  const folders = existingFolders(settings.dataDir, settings.dataLogDir);
  if (folders === null || isHeld(folders)) return true;
  // Another server may start at any time, so the locks are checked again before each file.
  const readable = async (): Promise<bigint | null> => {
    const zxid = await newestReadable(disk, folders);
    return isHeld(folders) ? null : zxid;
  };
  const startedMs = disk.nowMs();
  let checkAtMs = startedMs + waitMaxMs;
  let files = 0;
  events.onPurge?.started();
  try {
    await removeUnfinished(disk, folders.snapDir);
    for await (const path of purge(disk, folders, settings.autopurgeSnapRetainCount, readable)) {
      files += 1;
      events.onPurge?.removed(path);
      if (isHeld(folders)) return true;
      if (disk.nowMs() < checkAtMs) continue;
      if (await hasRoom(disk, folders)) return true;
      checkAtMs = disk.nowMs() + waitMaxMs;
    }
    events.onPurge?.completed({ files, durationMs: disk.nowMs() - startedMs });
  } catch (error) {
    events.warn((error as Error).message);
  }
  return false;
}
