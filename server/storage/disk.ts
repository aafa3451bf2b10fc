import fs from 'node:fs';
import {
  moveFile,
  moveFileNow,
  syncFileNow,
  syncFolder,
  syncFolderNow,
} from '@/lib/store/files/durable-file';

/**
 * The interface through which logs, snapshots, epochs and recovery access files and time. `tests/sim` implements it
 * with a simulated file system. Bytes survive a power loss only after their file is synced, and names only after their
 * folder is synced.
 *
 * Calls with a callback or a promise do not block the event loop. The others block, and throw the system's error.
 */

export type Done = (error: Error | null) => void;

/** If the file exists, `replace` empties it and `create` fails. With `createDurable`, each write syncs itself. */
export type OpenMode = 'read' | 'update' | 'replace' | 'create' | 'createDurable';

export interface DiskFile {
  size(): number;
  /** Reads from `position` into `target` at index `at`. Returns the number of bytes, or 0 at the end of the file. */
  read(target: Buffer, at: number, position: number): number;
  /** May write only a prefix of `bytes` (see `writeWhole`). */
  write(bytes: Buffer, position: number, done: (error: Error | null, written: number) => void): void;
  /** Writes all bytes of a new file. */
  writeNow(bytes: Buffer): void;
  resize(bytes: number): void;
  sync(done: Done): void;
  syncNow(): void;
  close(done: Done): void;
  closeNow(): void;
}

export interface Disk {
  /** Whether `createDurable` is available. */
  readonly hasDurableWrites: boolean;
  /** How many zeros the log writes at a time to preallocate space. */
  readonly zeroStepBytes: number;
  open(file: string, mode: OpenMode): DiskFile;
  list(folder: string): string[];
  exists(file: string): boolean;
  stat(file: string): { readonly size: number; readonly mtimeMs: number };
  /** Ignores a missing file. */
  remove(file: string): void;
  rename(from: string, to: string): Promise<void>;
  renameNow(from: string, to: string): void;
  syncFileNow(file: string): void;
  syncFolder(folder: string, done: Done): void;
  syncFolderNow(folder: string): void;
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
    size: () => fs.fstatSync(fd).size,
    read: (target, at, position) => fs.readSync(fd, target, at, target.length - at, position),
    write: (bytes, position, done) => fs.write(fd, bytes, 0, bytes.length, position, done),
    writeNow: (bytes) => fs.writeFileSync(fd, bytes),
    resize: (bytes) => fs.ftruncateSync(fd, bytes),
    sync: (done) => fs.fdatasync(fd, done),
    syncNow: () => fs.fsyncSync(fd),
    close: (done) => fs.close(fd, done),
    closeNow: () => fs.closeSync(fd),
  };
}

export const systemDisk: Disk = {
  // macOS flushes the drive's cache only in libuv's fdatasync.
  hasDurableWrites: process.platform === 'linux',
  zeroStepBytes: 2 << 20,
  open: (file, mode) => systemFile(fs.openSync(file, flags[mode], 0o644)),
  list: (folder) => fs.readdirSync(folder),
  exists: (file) => fs.existsSync(file),
  stat: (file) => fs.statSync(file),
  remove: (file) => fs.rmSync(file, { force: true }),
  rename: moveFile,
  renameNow: moveFileNow,
  syncFileNow,
  syncFolder,
  syncFolderNow,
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

export function withFile<Result>(
  disk: Disk,
  path: string,
  mode: OpenMode,
  use: (file: DiskFile) => Result,
): Result {
  const file = disk.open(path, mode);
  try {
    return use(file);
  } finally {
    file.closeNow();
  }
}

export function readFrom(disk: Disk, path: string, offset: number): Buffer {
  return withFile(disk, path, 'read', (file) => {
    const bytes = Buffer.allocUnsafe(Math.max(file.size() - offset, 0));
    let filled = 0;
    for (let read = -1; read !== 0 && filled < bytes.length; filled += read)
      read = file.read(bytes, filled, offset + filled);
    return bytes.subarray(0, filled);
  });
}
