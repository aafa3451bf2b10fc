import { z } from 'zod';
import { aclEntry, base64 } from '@/lib/api/common';

/**
 * A backup: JSON lines, packed by gzip. docs/backups.md describes them for other programs.
 *
 *   {"format":"zoodeck","version":2,"cluster":"prod","root":"/kafka","at":"2026-01-31T12:00:00.000Z"}
 *   {"path":"/a","data":"aGk=","acl":[…],"version":3,"cversion":7,"mtime":1769860800000}     a znode a line, parents first
 *   {"path":"/b","unread":true}                                  what could not be read, nor what is below it
 *   {"end":true,"nodes":1,"unread":1,"sha256":"…"}               of all lines above, each with one \n behind it
 *   {"end":false,"nodes":1,"unread":1,"why":"…"}                 instead, where it could not be finished
 *
 * Version 1 was not packed and had no checksum, and its last line named what was not read.
 */

export const backupVersion = 2;
export const backupExtension = '.jsonl.gz';

export const backupHead = z.object({
  format: z.literal('zoodeck'),
  version: z.union([z.literal(1), z.literal(backupVersion)]),
  cluster: z.string().default(''),
  /** The nearest znode above all that was saved: paths begin below it. */
  root: z.string().default('/'),
  at: z.string().default(''),
});
export type BackupHead = z.infer<typeof backupHead>;

export const backupNode = z.object({
  path: z.string(),
  data: base64.nullable(),
  /** Null where it could not be read. Members refuse an empty one, so it says as little. */
  acl: z
    .array(aclEntry)
    .transform((entries) => (entries.length === 0 ? null : entries))
    .nullable(),
  /** None of these for a plain persistent znode. */
  ephemeral: z.literal(true).optional(),
  container: z.literal(true).optional(),
  ttlMs: z.int().positive().optional(),
  /** What cannot be written back: for people, and to tell what a restored znode has lost. */
  version: z.int().optional(),
  cversion: z.int().optional(),
  mtime: z.number().optional(),
});
export type BackupNode = z.infer<typeof backupNode>;

export const backupUnread = z.object({ path: z.string(), unread: z.literal(true) });

const endCounts = { nodes: z.int(), unread: z.int().default(0) };
export const backupEnd = z.discriminatedUnion('end', [
  z.object({
    end: z.literal(true),
    ...endCounts,
    /** A file that a person changed is read without it. */
    sha256: z.string().optional(),
    /** Version 1. */
    unreadable: z.int().optional(),
    unreadablePaths: z.array(z.string()).optional(),
  }),
  z.object({ end: z.literal(false), ...endCounts, why: z.string() }),
]);
