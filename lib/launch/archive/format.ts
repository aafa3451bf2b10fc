import { z } from 'zod';

/**
 * An archive of the data folder is a zip file. Its entries have their names in the data folder, and its last entry is the manifest.
 * docs/deploy/install.md describes it for users.
 */

export const archiveFormat = 'zoodeck-data';
export const archiveVersion = 1;
export const manifestName = 'manifest.json';

const archivedFile = z.object({ name: z.string(), bytes: z.int().nonnegative(), sha256: z.string() });
export type ArchivedFile = z.infer<typeof archivedFile>;

/** All versions of the format have these fields. */
export const manifestHead = z.object({ format: z.literal(archiveFormat), version: z.int() });

export const manifestSchema = manifestHead.extend({
  at: z.iso.datetime(),
  /** The original data folder. Some settings have absolute paths below it. */
  dataDir: z.string().min(1),
  files: z.array(archivedFile).min(1),
});
export type Manifest = z.infer<typeof manifestSchema>;

/** The folders of a restore: the unpacked archive, and the data that it has moved aside. */
export const stagingName = '.restoring';
export const keptPrefix = 'before-restore-';

export const isServerFolder = (name: string): boolean => /^(server|zk\d+)$/.test(name);

/** Zoodeck owns these entries of the data folder, and leaves all others alone. */
export const isOwnFolder = (name: string): boolean =>
  name === 'console' || name === 'backups' || isServerFolder(name);

/** The files with which a process locks the data folder (../data-folder.ts). */
export const isLockFile = (name: string): boolean =>
  /^console\/(hold\.db(-journal)?|holder(-address)?\.txt)$/i.test(name);

/** Whether an entry stays inside Zoodeck's own folders, and cannot replace the lock. */
export function isSafeName(name: string, platform: string = process.platform): boolean {
  const [top = '', ...rest] = name.split('/');
  // Windows reads a colon as a drive or a stream, and drops dots and spaces at the end of a name.
  const unsafe = platform === 'win32' ? /^$|[\\:\p{Cc}]|[. ]$/u : /^\.{0,2}$|[\\\p{Cc}]/u;
  return isOwnFolder(top) && rest.length > 0 && !rest.some((part) => unsafe.test(part)) && !isLockFile(name);
}
