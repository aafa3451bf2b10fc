import fs from 'node:fs';
import { promisify } from 'node:util';
import { moveFile, syncFile, syncFolder } from '@/lib/store/files/durable-file';

/**
 * The interface through which logs, snapshots, epochs and recovery access files and time. `tests/sim` implements it
 * with a simulated file system. Bytes survive a power loss only after their file is synced, and names only after their
 * folder is synced.
 *
 * No call blocks the event loop, so a stalled disk delays only what depends on it. The calls that complete a log write
 * take a callback, which saves a promise per write. The offline tools use `blocking.ts`.
 */

export type Done = (error: Error | null) => void;

/** If the file exists, `replace` empties it and `create` fails. With `createDurable`, each write syncs itself. */
export type OpenMode = 'read' | 'update' | 'replace' | 'create' | 'createDurable';

export interface DiskFile {
  size(): Promise<number>;
  /** Reads from `position` into `target` at index `at`. Returns the number of bytes, or 0 at the end of the file. */
  read(target: Buffer, at: number, position: number): Promise<number>;
  /** May write only a prefix of `bytes` (see `writeWhole`). */
  write(bytes: Buffer, position: number, done: (error: Error | null, written: number) => void): void;
  resize(bytes: number): Promise<void>;
  sync(done: Done): void;
  close(): Promise<void>;
}

export interface FileStat {
  readonly size: number;
  readonly mtimeMs: number;
  readonly isFolder: boolean;
}

export interface Disk {
  /** Whether `createDurable` is available. */
  readonly hasDurableWrites: boolean;
  /** How many zeros the log writes at a time to preallocate space. */
  readonly zeroStepBytes: number;
  open(file: string, mode: OpenMode): Promise<DiskFile>;
  list(folder: string): Promise<string[]>;
  /** Returns null for a missing file. */
  stat(file: string): Promise<FileStat | null>;
  /** Ignores a missing file. */
  remove(file: string): Promise<void>;
  rename(from: string, to: string): Promise<void>;
  /** Syncs a file that another process may have written. */
  syncFile(file: string): Promise<void>;
  syncFolder(folder: string, done: Done): void;
  /** Monotonic. */
  nowMs(): number;
  /** 0 ms means the end of this event loop turn. */
  after(ms: number, event: () => void): void;
}

const { O_CREAT, O_EXCL, O_WRONLY, O_DSYNC } = fs.constants;
const flags: Readonly<Record<OpenMode, string | number>> = {
  read: 'r',
  update: 'r+',
  replace: 'w',
  create: O_CREAT | O_EXCL | O_WRONLY,
  createDurable: O_CREAT | O_EXCL | O_WRONLY | O_DSYNC,
};

function systemFile(fd: number): DiskFile {
  return {
    size: async () => (await promisify(fs.fstat)(fd)).size,
    read: async (target, at, position) =>
      (await promisify(fs.read)(fd, target, at, target.length - at, position)).bytesRead,
    write: (bytes, position, done) => fs.write(fd, bytes, 0, bytes.length, position, done),
    resize: (bytes) => whenDone((done) => fs.ftruncate(fd, bytes, done)),
    sync: (done) => fs.fdatasync(fd, done),
    close: () => whenDone((done) => fs.close(fd, done)),
  };
}

export const isMissing = (error: unknown): boolean =>
  (error as NodeJS.ErrnoException | undefined)?.code === 'ENOENT';

function nullIfMissing(error: unknown): null {
  if (isMissing(error)) return null;
  throw error;
}

export const systemDisk: Disk = {
  // macOS flushes the drive's cache only in libuv's fdatasync.
  hasDurableWrites: process.platform === 'linux',
  zeroStepBytes: 2 << 20,
  open: async (file, mode) => systemFile(await promisify(fs.open)(file, flags[mode], 0o644)),
  list: (folder) => fs.promises.readdir(folder),
  async stat(file) {
    const found = await fs.promises.stat(file).catch(nullIfMissing);
    return found && { size: found.size, mtimeMs: found.mtimeMs, isFolder: found.isDirectory() };
  },
  remove: async (file) => void (await fs.promises.unlink(file).catch(nullIfMissing)),
  rename: moveFile,
  syncFile,
  syncFolder,
  nowMs: () => performance.now(),
  after: (ms, event) => void (ms === 0 ? setImmediate(event) : setTimeout(event, ms)),
};

/** Writes all of `bytes`, in as many calls as the disk needs. */
export function writeWhole(file: DiskFile, bytes: Buffer, position: number, done: Done): void {
  file.write(bytes, position, (error, written) => {
    if (error || written === bytes.length) done(error);
    else writeWhole(file, bytes.subarray(written), position + written, done);
  });
}

export function whenDone(begin: (done: Done) => void): Promise<void> {
  return new Promise((resolve, reject) => begin((error) => (error ? reject(error) : resolve())));
}

export async function withFile<Result>(
  disk: Disk,
  path: string,
  mode: OpenMode,
  use: (file: DiskFile) => Promise<Result>,
): Promise<Result> {
  const file = await disk.open(path, mode);
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}

export function readFrom(disk: Disk, path: string, offset: number): Promise<Buffer> {
  return withFile(disk, path, 'read', async (file) => {
    const bytes = Buffer.allocUnsafe(Math.max((await file.size()) - offset, 0));
    let filled = 0;
    for (let read = -1; read !== 0 && filled < bytes.length; filled += read)
      read = await file.read(bytes, filled, offset + filled);
    return bytes.subarray(0, filled);
  });
}
