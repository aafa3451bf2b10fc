import 'server-only';
import { statSync } from 'node:fs';
import { ApiError, isApiError } from '@/lib/api/errors';
import { consoleHost } from '@/lib/config/host';
import { volumeOf } from '@/lib/store/files/reserve';
import { diskFailureCode } from '@/lib/store/sqlite/disk-failure';
import { causeOf, checkDisk, checkDiskIfInDoubt, consoleFolder, type DiskCause } from './disk-state';

/** The error for anything that the console's disk cannot store. It names the cause and the folder. */

const causes: Readonly<Record<DiskCause, readonly [cause: string, next: string]>> = {
  space: ["the console's disk is full", 'Free some space there, or enlarge the volume.'],
  inodes: ["the console's disk is full and has no inodes left", 'Delete some files there.'],
  quota: ["the console's disk is full up to its quota", 'Free some space there, or raise the quota.'],
  readOnly: ["the console's disk is read-only or failing", 'Repair the volume, and mount it for writing.'],
};

/** `outcome` begins the sentence. */
export function diskRefusal(outcome: string, why: DiskCause, cause?: unknown): ApiError {
  const folder = consoleHost().settings.dataDir;
  const freeBytes = volumeOf(consoleFolder())?.freeBytes ?? null;
  // The text omits the free space, which is that of the released reserve and would contradict it.
  const message = `${outcome}, because ${causes[why][0]} (${folder}). ${causes[why][1]}`;
  return new ApiError('NOT_KEPT', message, { cause: why, folder, freeBytes }, { cause });
}

/** Refuses a change before it begins. */
export function requireDiskRoom(): void {
  const full = checkDiskIfInDoubt();
  if (full !== null) throw diskRefusal('Nothing was changed', full.cause);
}

/** Refuses to write a large file into a folder on the console's full disk, because it would use up the reserve. */
export function requireRoomIn(folder: string, outcome: string): void {
  const full = checkDiskIfInDoubt();
  const deviceOf = (one: string) => statSync(one, { throwIfNoEntry: false })?.dev;
  if (full !== null && deviceOf(folder) === deviceOf(consoleFolder())) throw diskRefusal(outcome, full.cause);
}

/** Converts an error that the console's disk has caused. Any other error is returned unchanged. */
export function asDiskRefusal(error: unknown, outcome = 'This could not be stored'): unknown {
  const code = diskFailureCode(error);
  if (code === null || isApiError(error)) return error;
  const full = checkDisk();
  if (full !== null) return diskRefusal(outcome, full.cause, error);
  // A large write can fail although a small one fits. A file may be on another disk, though.
  const { path = '' } = error as NodeJS.ErrnoException;
  const isOwn = code.startsWith('SQLITE_') || path.startsWith(consoleFolder());
  return isOwn ? diskRefusal(outcome, causeOf(code, volumeOf(consoleFolder())), error) : error;
}
