import { z } from 'zod';
import { backupPart, backupParts, type BackupPart } from '@/lib/api/backups';
import { aclEntry, base64, hexId } from '@/lib/api/common';
import { hiddenDigest } from '@/lib/protocol/acl';
import { pathError } from '@/lib/protocol/path';
import { isLimitsText } from '@/lib/protocol/quota';

/**
 * The backup format: gzipped JSON lines. docs/operate/backups.md describes it for other programs.
 *
 *   {"format":"zoodeck","version":2,"cluster":"prod","root":"/kafka","paths":["/kafka"],"at":"2026-01-31T12:00:00.000Z"}
 *   {"path":"/a","data":"aGk=","acl":[…],"version":3,"cversion":7,"mtime":1769860800000}     parents first
 *   {"path":"/b","unread":true}                        a subtree that could not be read, or was excluded
 *   {"end":true,"nodes":1,"unread":1,"sha256":"…"}     the hash of all lines above, each with one newline
 *   {"end":false,"nodes":1,"unread":1,"why":"…"}       the last line of a backup that failed
 *
 * A backup from the recorder's copy also has `zxid` in its first line. Later fields were added without a new version,
 * because earlier releases ignore fields that they do not know.
 *
 * Version 1 was not compressed and had no checksum. Its last line listed the unreadable paths.
 */

export const backupVersion = 2;
export const backupExtension = '.jsonl.gz';

const sourcePaths = z.array(z.string().refine((path) => pathError(path) === null));

export const backupHead = z.object({
  format: z.literal('zoodeck'),
  version: z.union([z.literal(1), z.literal(backupVersion)]),
  cluster: z.string().default(''),
  /** The nearest common ancestor of the saved znodes. Paths are relative to it. */
  root: z.string().default('/'),
  /** The saved subtrees, as absolute paths. Without it, the lines show them (`scope.ts`). */
  paths: sourcePaths.optional().catch(undefined),
  /** The patterns of subtrees that were left out on purpose. Those that existed also have an `unread` line. */
  exclude: sourcePaths.optional(),
  at: z.string().default(''),
  /** Set if all znodes are as they were after this transaction. */
  zxid: hexId.optional().catch(undefined),
  /** For a backup from members: their last transaction when it began. */
  startZxid: hexId.optional().catch(undefined),
  /** Fingerprints of top-level znodes, by which a restore recognizes the ensemble (`anchors.ts`). */
  anchors: z.array(z.string()).optional().catch(undefined),
  /** Fingerprints of the members' addresses, which a copy of their data folder does not share. */
  members: z.array(z.string()).optional().catch(undefined),
  /** What the source could not report. */
  missing: z.array(backupPart).optional().catch(undefined),
});
export type BackupHead = z.infer<typeof backupHead>;

/** Earlier releases saved none of these parts, and did not say so. Another program may have written some: `found`. */
export const missingPartsOf = (
  { missing }: Pick<BackupHead, 'missing'>,
  found: ReadonlySet<BackupPart> = new Set(),
): readonly BackupPart[] => missing ?? backupParts.filter((part) => !found.has(part));

export const backupNode = z.object({
  path: z.string(),
  data: base64.nullable(),
  /** Null if it could not be read. Members reject an empty ACL, so that counts as unknown too. */
  acl: z
    .array(aclEntry)
    .transform((entries) => (entries.length === 0 ? null : entries))
    .nullable(),
  /** A plain persistent znode has none of these three fields. */
  ephemeral: z.literal(true).optional(),
  container: z.literal(true).optional(),
  ttlMs: z.int().positive().optional(),
  /** The value of its quota's `zookeeper_limits` znode. It stays text, because the limits have 64 bits. */
  quota: z.string().refine(isLimitsText, 'must be like count=100,bytes=-1').optional(),
  /** The exporting user's roles may have hidden some of its descendants. */
  partial: z.literal(true).optional(),
  /** These cannot be restored. They are for information, and show what a restored znode has lost. */
  version: z.int().optional(),
  cversion: z.int().optional(),
  mtime: z.number().optional(),
  /** Left out at version 0, where it equals `mtime`. */
  ctime: z.number().optional(),
});
export type BackupNode = z.infer<typeof backupNode>;

/** Members show a digest only to clients with ADMIN. Without it, the ACL cannot be restored. */
export const hasHiddenDigest = ({
  acl,
}: {
  readonly acl: Parameters<typeof hiddenDigest>[0] | null;
}): boolean => acl !== null && hiddenDigest(acl) !== null;

export const creationTimeOf = ({ ctime, mtime, version }: BackupNode): number | undefined =>
  ctime ?? (version === 0 ? mtime : undefined);

/** Adds the parts that a znode's line shows its file to have. */
export function noteParts({ container, ttlMs, quota }: BackupNode, found: Set<BackupPart>): void {
  if (container === true || ttlMs !== undefined) found.add('ttls').add('containers');
  if (quota !== undefined) found.add('quotas');
}

export const backupUnread = z.object({ path: z.string(), unread: z.literal(true) });

const endCounts = { nodes: z.int(), unread: z.int().default(0) };
export const backupEnd = z.discriminatedUnion('end', [
  z.object({
    end: z.literal(true),
    ...endCounts,
    /** Optional, so that a file edited by hand can be read. */
    sha256: z.string().optional(),
    /** Version 1. */
    unreadable: z.int().optional(),
    unreadablePaths: z.array(z.string()).optional(),
  }),
  z.object({ end: z.literal(false), ...endCounts, why: z.string() }),
]);
