import { z } from 'zod';
import { excludeCharsMax, excludeMax } from './backup-exclusions';
import { epochMs, hexId, znodePath } from './common';
import { backupKeepMax, backupNameMax, backupPathsMax } from './limits';
import { workSpeed } from './speed';

/**
 * Scheduled backups. GET /backups lists the schedules and their files, and POST creates a schedule. On /backups/:id,
 * PUT updates it, DELETE removes it but keeps its files, and POST backs up now. DELETE /backups/:id/run stops that.
 * On /backups/:id/files/:name, GET downloads the file, DELETE removes it, and POST turns it into an upload for an import.
 * There, `:id` may also be the id of an entry of `buckets`. No route changes the cluster.
 */

export const backupKeep = z.int().min(1).max(backupKeepMax);
export const backupName = z
  .string()
  .trim()
  .min(1)
  .max(backupNameMax)
  .regex(/^[^\p{Cc}\u202a-\u202e\u2066-\u2069]*$/u, { error: 'must be one line of plain text' });

export const destinationName = z.string().regex(/^[A-Za-z0-9][\w-]{0,39}$/, {
  error: 'must be a name of at most 40 letters, digits, hyphens and underscores',
});

export const backupExclude = z.array(z.string().max(excludeCharsMax)).max(excludeMax);

/** The service validates `exclude`, `when`, `folder` and `destination` further. */
export const backupSettings = z.strictObject({
  /** Unique within the cluster. Files are matched to their schedule by this name. */
  name: backupName,
  paths: z.array(znodePath).min(1).max(backupPathsMax),
  /** Path patterns as in roles. Their subtrees are not read, raise no alert, and are never deleted by a restore. */
  exclude: backupExclude.optional(),
  /** `every 6 hours`, `daily at 02:30`, `weekly on sunday at 03:00`, a cron line of five fields, or `manually`. */
  when: z.string().min(1).max(200),
  timeZone: z.string().min(1).max(100),
  /** A folder on the console's machine. It is ignored if there is a destination. */
  folder: z.string().min(1).max(4096).optional(),
  /** The name of one of the configuration's `backupDestinations`. */
  destination: destinationName.optional(),
  keep: backupKeep,
});
export type BackupSettings = Readonly<z.infer<typeof backupSettings>>;

/** What a backup may lack. Members report containers and TTL znodes as persistent, and quotas are outside of a chroot. */
export const backupParts = ['ttls', 'containers', 'quotas'] as const;
export const backupPart = z.enum(backupParts);
export type BackupPart = z.infer<typeof backupPart>;

/** Data was lost between two backups: the tree was emptied or replaced, went back to older data, or was largely deleted. */
export const dataLoss = z.object({
  kind: z.enum(['replaced', 'older', 'deleted']),
  /** The znodes in the two backups, without ephemerals. */
  nodesBefore: z.int(),
  nodesAfter: z.int(),
});
export type DataLoss = z.infer<typeof dataLoss>;

export const backupFile = z.object({
  name: z.string(),
  at: epochMs,
  bytes: z.int(),
  /** The common ancestor of the file's znodes, or of the schedule's paths if this console did not write the file. */
  root: z.string(),
  /** Null if this console did not write the file. */
  nodes: z.int().nullable(),
  /** Set if the file was read from the recorder's copy, so that all znodes are as they were after this transaction. */
  zxid: hexId.nullable(),
  /** False if some znodes, or digests in their ACLs, could not be read. */
  complete: z.boolean(),
  /** The file predates the discovery of another cluster, or older data, at this address. */
  before: z.boolean(),
  /** Set if retention keeps the file because data was lost after it. */
  kept: dataLoss.nullable(),
  /** Null until the console has read the first line of a file that it did not write. */
  missing: z.array(backupPart).nullable(),
  /** The file is still on the console's disk, because it has not reached its destination. */
  notUploaded: z.boolean(),
});

/** `root` is null until the console has read the file's first line. */
const bucketFile = backupFile.extend({ root: z.string().nullable() });
export type BackupFileView = z.infer<typeof bucketFile>;

/** The last backup failed, is overdue or incomplete, or its file is missing. */
export const backupProblem = z.object({
  schedule: z.string(),
  name: z.string(),
  kind: z.enum(['failed', 'late', 'gone', 'incomplete']),
  since: epochMs,
  message: z.string().nullable(),
  /** The time of the last complete backup. */
  lastGoodAt: epochMs.nullable(),
});
export type BackupProblem = z.infer<typeof backupProblem>;

export const backupRun = z.object({
  at: epochMs,
  endedAt: epochMs,
  nodes: z.int(),
  /** Znodes that could not be read (nor their subtrees), or whose ACL could not be read in full. */
  unread: z.int(),
  /** The first ten of those. Absent after a restart of the console, until the next backup. */
  gaps: z.array(z.string()).optional(),
  bytes: z.int(),
  /** The error message, or null on success. */
  fault: z.string().nullable(),
});
export type BackupRun = z.infer<typeof backupRun>;

export const backupSchedule = backupSettings.extend({
  id: z.string(),
  /** A schedule from zoodeck.yaml can only be edited there. */
  origin: z.enum(['file', 'page']),
  /** With a destination, this is the location in its bucket, such as `s3://backups/zookeeper/prod/`. */
  folder: z.string(),
  /** The backup in progress, with the number of znodes read so far, and then the bytes uploaded. */
  running: z
    .object({
      at: epochMs,
      nodes: z.int(),
      speed: workSpeed,
      upload: z.object({ sent: z.int(), bytes: z.int() }).nullable(),
    })
    .nullable(),
  /** A backup was requested, and is queued behind another backup of the cluster. */
  asked: z.boolean(),
  last: backupRun.nullable(),
  nextAt: epochMs.nullable(),
  problem: backupProblem.nullable(),
  /** Newest first. */
  files: z.array(backupFile),
  /** After a restore or a takeover, the number of files, until somebody confirms that retention may delete them. Otherwise 0. Absent during a backup. */
  heldFiles: z.int().optional(),
  /** Why the folder could not be read, or old backups could not be deleted. */
  folderFault: z.string().nullable(),
  /** The bucket has not responded yet, so `files` lacks its backups. */
  loading: z.boolean(),
});
export type BackupSchedule = z.infer<typeof backupSchedule>;

/** The cluster's backups at a destination that belong to none of its schedules, such as those of a lost console. */
export const bucketBackups = z.object({
  id: z.string(),
  destination: z.string(),
  folder: z.string(),
  /** Newest first. */
  files: z.array(bucketFile),
  folderFault: z.string().nullable(),
  loading: z.boolean(),
});
export type BucketBackups = z.infer<typeof bucketBackups>;

export const backupsResponse = z.object({
  schedules: z.array(backupSchedule),
  /** Folders that a schedule made on the page may write to. */
  folders: z.array(z.string()),
  /** Buckets that such a schedule may upload to. */
  destinations: z.array(z.object({ name: z.string(), folder: z.string() })),
  /** Only for callers who may access the backups of the whole cluster. */
  buckets: z.array(bucketBackups),
  /** The time zone of the console's machine. */
  timeZone: z.string(),
});
export type BackupsResponse = z.infer<typeof backupsResponse>;
