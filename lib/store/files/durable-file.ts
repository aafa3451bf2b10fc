import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

/** Files and names that survive a power loss from the moment their call returns. */

/**
 * What systems answer that cannot sync a folder: EPERM on Windows, the others on network shares and folders mounted from
 * another system. There the file system alone keeps names in order, and SQLite and PostgreSQL go on as well.
 */
const unsupported = ['EPERM', 'EINVAL', 'EBADF', 'EISDIR', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS'];

function isUnsupported(error: unknown): boolean {
  return unsupported.includes((error as NodeJS.ErrnoException).code ?? '');
}

/** Makes the names just created or renamed in `folder` durable. */
export function syncFolderNow(folder: string): void {
  const fd = fs.openSync(folder, 'r');
  try {
    fs.fsyncSync(fd);
  } catch (error) {
    if (!isUnsupported(error)) throw error;
  } finally {
    fs.closeSync(fd);
  }
}

/** As `syncFolderNow`, off the event loop. */
export function syncFolder(folder: string, done: (error: Error | null) => void): void {
  fs.open(folder, 'r', (openError, fd) => {
    if (openError) return done(openError);
    fs.fsync(fd, (error) => fs.close(fd, () => done(error && isUnsupported(error) ? null : error)));
  });
}

/** Makes what a file holds durable. Windows does that only for who may write to it; elsewhere it may be read-only. */
export function syncFileNow(file: string, platform: string = process.platform): void {
  const fd = fs.openSync(file, platform === 'win32' ? 'r+' : 'r');
  try {
    fs.fsyncSync(fd);
  } finally {
    fs.closeSync(fd);
  }
}

/**
 * Windows refuses to rename a file over one that another program reads at that moment, such as a virus scanner. It allows
 * it a little later.
 */
const busy = ['EPERM', 'EACCES', 'EBUSY'];
const busyMsMax = 2_000;
const busyPauseMs = 20;

function mayTryAgain(error: unknown, startedMs: number, platform: string): boolean {
  const { code = '' } = error as NodeJS.ErrnoException;
  return platform === 'win32' && busy.includes(code) && performance.now() - startedMs < busyMsMax;
}

/** Renames a file over what has that name. Waits for other programs where the system makes it wait. */
export function moveFileNow(from: string, to: string, platform: string = process.platform): void {
  const startedMs = performance.now();
  for (;;) {
    try {
      return fs.renameSync(from, to);
    } catch (error) {
      if (!mayTryAgain(error, startedMs, platform)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, busyPauseMs);
    }
  }
}

/** As `moveFileNow`, off the event loop. */
export async function moveFile(from: string, to: string, platform: string = process.platform): Promise<void> {
  const startedMs = performance.now();
  for (;;) {
    try {
      return await fs.promises.rename(from, to);
    } catch (error) {
      if (!mayTryAgain(error, startedMs, platform)) throw error;
      await delay(busyPauseMs);
    }
  }
}

/**
 * Replaces the file's text by way of `unfinished`: after a crash the file holds the old text or the new one, never a part.
 * Throws the disk's error.
 */
export function replaceFile(file: string, text: string, unfinished = `${file}.tmp`): void {
  const fd = fs.openSync(unfinished, 'w', 0o644);
  try {
    fs.writeFileSync(fd, text);
    fs.fsyncSync(fd);
  } finally {
    fs.closeSync(fd);
  }
  moveFileNow(unfinished, file);
  syncFolderNow(path.dirname(path.resolve(file)));
}
