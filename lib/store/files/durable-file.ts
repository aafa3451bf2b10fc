import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

/** File operations whose results survive a power loss once the call returns. */

/**
 * Error codes of systems that cannot sync a folder: EPERM on Windows, the others on network shares and foreign mounts.
 * They are ignored, as SQLite and PostgreSQL do, which leaves the ordering to the file system.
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

export function syncFolder(folder: string, done: (error: Error | null) => void): void {
  fs.open(folder, 'r', (openError, fd) => {
    if (openError) return done(openError);
    fs.fsync(fd, (error) => fs.close(fd, () => done(error && isUnsupported(error) ? null : error)));
  });
}

/** Makes a file's contents durable. Windows needs write access for that; elsewhere the file may be read-only. */
export function syncFileNow(file: string, platform: string = process.platform): void {
  const fd = fs.openSync(file, platform === 'win32' ? 'r+' : 'r');
  try {
    fs.fsyncSync(fd);
  } finally {
    fs.closeSync(fd);
  }
}

export async function syncFile(file: string, platform: string = process.platform): Promise<void> {
  const handle = await fs.promises.open(file, platform === 'win32' ? 'r+' : 'r');
  await handle.sync().finally(() => handle.close());
}

/** Windows cannot rename over a file that another program, such as a virus scanner, has open. A retry succeeds. */
const busy = ['EPERM', 'EACCES', 'EBUSY'];
const busyMsMax = 2_000;
const busyPauseMs = 20;

function canRetry(error: unknown, startedMs: number, platform: string): boolean {
  const { code = '' } = error as NodeJS.ErrnoException;
  return platform === 'win32' && busy.includes(code) && performance.now() - startedMs < busyMsMax;
}

/** Renames a file over any existing one. On Windows, retries while the target is busy. */
export function moveFileNow(from: string, to: string, platform: string = process.platform): void {
  const startedMs = performance.now();
  for (;;) {
    try {
      return fs.renameSync(from, to);
    } catch (error) {
      if (!canRetry(error, startedMs, platform)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, busyPauseMs);
    }
  }
}

export async function moveFile(from: string, to: string, platform: string = process.platform): Promise<void> {
  const startedMs = performance.now();
  for (;;) {
    try {
      return await fs.promises.rename(from, to);
    } catch (error) {
      if (!canRetry(error, startedMs, platform)) throw error;
      await delay(busyPauseMs);
    }
  }
}

/** Replaces a file atomically through `unfinished`, so a crash leaves the old or the new text. Throws disk errors. */
export function replaceFile(file: string, text: string, unfinished = `${file}.tmp`, mode = 0o644): void {
  const fd = fs.openSync(/*turbopackIgnore: true*/ unfinished, 'w', mode);
  try {
    fs.writeFileSync(fd, text);
    fs.fsyncSync(fd);
  } finally {
    fs.closeSync(fd);
  }
  moveFileNow(unfinished, file);
  syncFolderNow(path.dirname(path.resolve(file)));
}

/** Writes a text only if it differs. On a full disk, writing in place would leave the file empty. */
export function updateFile(file: string, text: string): void {
  if (!fs.existsSync(/*turbopackIgnore: true*/ file)) return replaceFile(file, text);
  const real = fs.realpathSync(/*turbopackIgnore: true*/ file);
  if (fs.readFileSync(real, 'utf8') !== text)
    replaceFile(real, text, undefined, fs.statSync(real).mode & 0o777);
}
