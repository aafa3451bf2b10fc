import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';

/**
 * A reserve of space and inodes in a folder. It is released when the disk is full, so that logins, revocations, the
 * audit log and deletions can still be stored. These functions throw the errors of the file system.
 */

export interface Volume {
  readonly totalBytes: number;
  readonly freeBytes: number;
  /** Null if the file system has no fixed number of inodes. */
  readonly inodes: { readonly total: number; readonly free: number } | null;
}

/** Returns null if the size is unknown, as on some network file systems. */
export function volumeOf(folder: string): Volume | null {
  try {
    const { blocks, bavail, bsize, files, ffree } = fs.statfsSync(folder);
    if (blocks === 0) return null;
    const inodes = files > 0 ? { total: files, free: ffree } : null;
    return { totalBytes: blocks * bsize, freeBytes: bavail * bsize, inodes };
  } catch {
    return null;
  }
}

/** Each database needs two more files while it is open. */
const reserveFiles = 8;
const reserveBytesMax = 8 * 2 ** 20;

const reserveIn = (folder: string): string => path.join(folder, 'reserve');

function reserveFileBytes(folder: string): number {
  const bytes = Math.min(reserveBytesMax, (volumeOf(folder)?.totalBytes ?? Infinity) / 32);
  return Math.floor(bytes / reserveFiles);
}

/** Writes a file and deletes it, because free space says nothing about quotas. Zeros could be compressed away. */
export function probeWrite(folder: string, bytes = 64 * 1024): void {
  const file = path.join(folder, 'probe.tmp');
  try {
    fs.writeFileSync(file, randomBytes(bytes));
  } finally {
    fs.rmSync(file, { force: true });
  }
}

export function releaseReserve(folder: string): void {
  fs.rmSync(reserveIn(folder), { recursive: true, force: true });
}

/** Completes the reserve. It throws, and holds nothing, unless there is some room left beside it. */
export function holdReserve(folder: string): void {
  const bytes = reserveFileBytes(folder);
  try {
    fs.mkdirSync(reserveIn(folder), { recursive: true });
    let content: Buffer | undefined;
    for (let index = 0; index < reserveFiles; index += 1) {
      // Archives leave out files with this suffix.
      const file = path.join(reserveIn(folder), `${index}.tmp`);
      if (fs.statSync(file, { throwIfNoEntry: false })?.size !== bytes)
        fs.writeFileSync(file, (content ??= randomBytes(bytes)));
    }
    probeWrite(folder, bytes);
  } catch (error) {
    releaseReserve(folder);
    throw error;
  }
}
