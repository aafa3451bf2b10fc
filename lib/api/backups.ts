import { z } from 'zod';
import { epochMs, znodePath } from './common';
import { backupKeepMax, backupNameMax, backupPathsMax } from './limits';

/**
 * Scheduled backups of a cluster. GET /backups lists them with their files; POST makes one, PUT /backups/:id changes it, DELETE
 * ends it and leaves its files, POST /backups/:id backs up now. GET /backups/:id/files/:name is a file, DELETE removes it, POST makes
 * an upload of it for an import. None of them changes the cluster.
 */

export const backupKeep = z.int().min(1).max(backupKeepMax);
export const backupName = z
  .string()
  .trim()
  .min(1)
  .max(backupNameMax)
  .regex(/^[^\p{Cc}\u202a-\u202e\u2066-\u2069]*$/u, { error: 'must be one line of plain text' });

/** What a person sets; which words are times, and which folders may be written to, the console checks. */
export const backupSettings = z.strictObject({
  /** Of its own among the cluster's; files belong to the schedule of this name. */
  name: backupName,
  paths: z.array(znodePath).min(1).max(backupPathsMax),
  /** `every 6 hours`, `daily at 02:30`, `weekly on sunday at 03:00`, or a cron line of five fields. */
  when: z.string().min(1).max(200),
  timeZone: z.string().min(1).max(100),
  folder: z.string().min(1).max(4096),
  keep: backupKeep,
});
export type BackupSettings = Readonly<z.infer<typeof backupSettings>>;

export const backupFile = z.object({
  name: z.string(),
  at: epochMs,
  bytes: z.int(),
  /** The nearest znode above all that it holds. Where this console did not write it, that of the schedule. */
  root: z.string(),
  /** Null where this console did not write it. */
  nodes: z.int().nullable(),
  /** False where some znodes could not be read. */
  complete: z.boolean(),
  /** It was made before another cluster, or older data, was found at the address: schedules leave it alone. */
  before: z.boolean(),
});
export type BackupFileView = z.infer<typeof backupFile>;

/** Why an operator should look: the last backup failed, it is later than it should be, or its file has gone. */
export const backupProblem = z.object({
  schedule: z.string(),
  name: z.string(),
  kind: z.enum(['failed', 'late', 'gone']),
  since: epochMs,
  message: z.string().nullable(),
  /** When the last good one was made. */
  lastGoodAt: epochMs.nullable(),
});
export type BackupProblem = z.infer<typeof backupProblem>;

export const backupRun = z.object({
  at: epochMs,
  endedAt: epochMs,
  nodes: z.int(),
  /** Znodes that could not be read, with what is below them, or whose ACL could not be read in full. */
  unread: z.int(),
  bytes: z.int(),
  /** Why it failed; null where it did not. */
  fault: z.string().nullable(),
});
export type BackupRun = z.infer<typeof backupRun>;

export const backupSchedule = backupSettings.extend({
  id: z.string(),
  /** One from zoodeck.yaml is changed there. */
  origin: z.enum(['file', 'page']),
  /** The backup that is being made, with the znodes read so far. */
  running: z.object({ at: epochMs, nodes: z.int() }).nullable(),
  /** Asked for, and waits for another backup of the cluster. */
  asked: z.boolean(),
  last: backupRun.nullable(),
  nextAt: epochMs.nullable(),
  problem: backupProblem.nullable(),
  /** Newest first. */
  files: z.array(backupFile),
  /** Why the folder could not be read. */
  folderFault: z.string().nullable(),
});
export type BackupSchedule = z.infer<typeof backupSchedule>;

export const backupsResponse = z.object({
  schedules: z.array(backupSchedule),
  /** Folders that a schedule made on the page may write to. */
  folders: z.array(z.string()),
  /** Of the console's machine. */
  timeZone: z.string(),
});
export type BackupsResponse = z.infer<typeof backupsResponse>;
