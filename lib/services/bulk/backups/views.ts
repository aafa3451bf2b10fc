import 'server-only';
import type {
  BackupPart,
  BackupProblem,
  BackupSchedule,
  BackupsResponse,
  BucketBackups,
} from '@/lib/api/backups';
import type { WorkSpeed } from '@/lib/api/speed';
import { systemTimeZone } from '@/lib/config/backup-calendar';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { isOnStandby } from '@/lib/config/standby';
import { missingPartsOf } from '@/lib/data/backup/format';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { speedOf } from '@/lib/services/core/running/speed';
import { dueAt, problemOf, type BackupRunHistory, type StoredBackupRun } from './due';
import { accessibleFiles } from './files';
import { lastFolderListing, readFolder, type FolderListing } from './listings';
import { mayAccessBackup } from './access';
import { isRetentionHeld } from './hold';
import { clusterReplacedAt, keptFilesOf, retentionFaults } from './retention';
import { bucketFolderOf } from './s3/bucket-folder';
import { destinations, locationOf } from './s3/destinations';
import { backupScheduler, type RunningBackup } from './scheduler';
import {
  accessibleBuckets,
  accessibleSchedules,
  allowedFolders,
  contentsOf,
  schedulesOf,
  type BackupSet,
  type Schedule,
} from './schedules';

function scheduleProblem(
  schedule: Schedule,
  history: BackupRunHistory,
  { files, fault, faultSince, isLoading, isOutdated }: FolderListing,
): BackupProblem | null {
  if (isOnStandby()) return null;
  const { id, settings, calendar, changedAt } = schedule;
  const scheduler = backupScheduler();
  // A bucket that cannot be listed has not lost its files. If that lasts, the next backup fails.
  const isUnlisted = schedule.destination !== null && (fault !== null || isLoading === true);
  const isUnknown = isUnlisted || isOutdated === true;
  const problem = problemOf(calendar, history, {
    now: clock.now(),
    changedAt,
    files: isUnknown ? null : files,
    folderFault: fault === null || isUnknown ? null : { message: fault, since: faultSince },
    awakeSince: scheduler.runningOf(schedule)?.at ?? scheduler.startedAt,
  });
  return problem && { schedule: id, name: settings.name, ...problem };
}

function problemView(
  schedule: Schedule,
  history: BackupRunHistory,
  listing: FolderListing,
): BackupProblem | null {
  const { cluster } = schedule;
  const problem = scheduleProblem(schedule, history, listing);
  if (problem === null) return null;
  // The failed backup may have covered other subtrees.
  const isOwn = history.last === null || mayAccessBackup(currentPermissions(cluster.id), history.last.paths);
  return { ...problem, message: isOwn ? problem.message : null };
}

/** The previous backup is the best estimate of the total, because counting would cost the members a scan. */
function speedOfBackup(running: RunningBackup, last: StoredBackupRun | null): WorkSpeed | undefined {
  const { cluster, progress, upload } = running;
  if (upload !== null) return undefined;
  const total = last?.fault === null ? last.nodes : null;
  return speedOf(running, { done: progress.nodes, total, clusters: [cluster] });
}

async function viewOf(schedule: Schedule): Promise<BackupSchedule> {
  const { id, cluster, destination, origin, settings, calendar, changedAt, correctedAt } = schedule;
  const scheduler = backupScheduler();
  const history = scheduler.historyOf(schedule);
  const running = scheduler.runningOf(schedule);
  const asked = scheduler.isRequested(schedule);
  // Read last, so that a backup that is reported as finished has its file in the list.
  const folder = await readFolder(schedule);
  const contents = contentsOf(schedule);
  const before = clusterReplacedAt(cluster.id);
  const kept = keptFilesOf(schedule, folder.files ?? []);
  const files = accessibleFiles(schedule, folder);
  return {
    ...settings,
    paths: [...settings.paths],
    folder: schedule.location,
    id,
    origin,
    running: running && {
      at: running.at,
      nodes: running.progress.nodes,
      speed: speedOfBackup(running, history.last),
      upload: running.upload,
    },
    asked,
    last:
      history.last !== null && mayAccessBackup(currentPermissions(cluster.id), history.last.paths)
        ? history.last
        : null,
    nextAt: isOnStandby() ? null : dueAt(calendar, history, changedAt, correctedAt),
    problem: problemView(schedule, history, folder),
    files: files.map((file) => ({
      ...file,
      root: commonAncestorOf(contents.get(file.name)?.paths ?? settings.paths),
      nodes: contents.get(file.name)?.nodes ?? null,
      zxid: contents.get(file.name)?.zxid ?? null,
      before: file.at < before,
      kept: kept.get(file.name) ?? null,
      missing: contents.get(file.name)?.missing.slice() ?? null,
      notUploaded: destination !== null && file.inBucket !== true,
    })),
    heldFiles: running !== null || isOnStandby() ? undefined : isRetentionHeld(id) ? files.length : 0,
    // The folder need not exist before the first backup.
    folderFault:
      history.last === null && destination === null
        ? null
        : (folder.fault ?? retentionFaults().get(id) ?? null),
    loading: folder.isLoading === true,
  };
}

async function bucketViewOf(set: BackupSet & { destination: string }): Promise<BucketBackups> {
  const { id, cluster, destination, location } = set;
  const { files, fault, isLoading = false } = await readFolder(set);
  const bucket = bucketFolderOf(cluster.id, destination);
  await bucket?.readHeads(files ?? []);
  const before = clusterReplacedAt(cluster.id);
  const missingOf = (name: string): BackupPart[] | null => {
    const head = bucket?.headOf(name);
    return head ? [...missingPartsOf(head)] : null;
  };
  return {
    id,
    destination,
    folder: location,
    files: (files ?? []).map((file) => ({
      ...file,
      root: bucket?.headOf(file.name)?.root ?? null,
      nodes: null,
      zxid: bucket?.headOf(file.name)?.zxid ?? null,
      before: file.at < before,
      kept: null,
      missing: missingOf(file.name),
      notUploaded: false,
    })),
    folderFault: fault,
    loading: isLoading,
  };
}

export async function backupsOf(cluster: ClusterSettings): Promise<BackupsResponse> {
  const [schedules, buckets] = await Promise.all([
    Promise.all(accessibleSchedules(cluster).map(viewOf)),
    Promise.all(accessibleBuckets(cluster).map(bucketViewOf)),
  ]);
  return {
    schedules,
    folders: allowedFolders(),
    destinations: destinations().map((one) => ({ name: one.name, folder: locationOf(one, cluster.id) })),
    buckets,
    timeZone: systemTimeZone(),
  };
}

/** Uses cached listings, so it never waits for a disk. */
export function backupProblems(cluster: ClusterSettings): BackupProblem[] {
  return accessibleSchedules(cluster).flatMap(
    (schedule) =>
      problemView(schedule, backupScheduler().historyOf(schedule), lastFolderListing(schedule)) ?? [],
  );
}

export interface FailingBackup extends BackupProblem {
  readonly cluster: string;
  readonly paths: readonly string[];
  /** The subtrees that `message` may name. */
  readonly messagePaths: readonly string[];
}

/** Covers all schedules, except those that failed in an outage and run again after it. */
export function failingBackups(cluster: ClusterSettings): FailingBackup[] {
  const scheduler = backupScheduler();
  return schedulesOf(cluster).flatMap((schedule) => {
    const history = scheduler.historyOf(schedule);
    const problem = scheduleProblem(schedule, history, lastFolderListing(schedule));
    if (problem === null || scheduler.isCatchingUp(schedule)) return [];
    const messagePaths = history.last === null ? [] : (history.last.paths ?? ['/']);
    return {
      ...problem,
      cluster: cluster.id,
      paths: schedule.settings.paths,
      messagePaths,
    };
  });
}

export interface BackupFigures {
  readonly cluster: string;
  readonly schedule: string;
  readonly hasProblem: boolean;
  /** These describe the last complete backup, and are null without one. */
  readonly lastGoodAt: number | null;
  readonly bytes: number | null;
  readonly nodes: number | null;
}

/** Covers all schedules, because only users who may read the whole cluster get metrics. */
export function backupFigures(cluster: ClusterSettings): BackupFigures[] {
  return schedulesOf(cluster).map((schedule) => {
    const history = backupScheduler().historyOf(schedule);
    return {
      cluster: cluster.id,
      schedule: schedule.settings.name,
      hasProblem: problemView(schedule, history, lastFolderListing(schedule)) !== null,
      lastGoodAt: history.lastComplete?.at ?? null,
      bytes: history.lastComplete?.bytes ?? null,
      nodes: history.lastComplete?.nodes ?? null,
    };
  });
}
