import fs from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { systemDisk, type Disk, type DiskFile } from './disk';

/**
 * Lets the tools read a running server's folder as it was at one point in time (see `tools/data/hold-data.ts`). While a
 * file is held, `heldDisk` and `blocking.ts` read it through one descriptor, so a purge cannot take it away, and show
 * none of the bytes that arrive later. A held folder keeps its list of names. A server holds nothing.
 */

export interface HeldFile {
  readonly fd: number;
  readonly stats: fs.Stats;
  /** From this offset on, the file reads as zeros, as a log does before the server appends to it. */
  writtenBytes: number;
  /** A running server appends to this log, so a power loss does not explain a gap in it. */
  isAppended: boolean;
}

const files = new Map<string, HeldFile>();
const folders = new Map<string, readonly string[]>();

function hold<Value>(all: Map<string, Value>, name: string, value: Value): Disposable {
  const key = path.resolve(name);
  all.set(key, value);
  return { [Symbol.dispose]: () => void (all.get(key) === value && all.delete(key)) };
}

export const holdFile = (file: string, held: HeldFile): Disposable => hold(files, file, held);
export const holdNames = (folder: string, names: readonly string[]): Disposable =>
  hold(folders, folder, names);

export const heldFile = (file: string): HeldFile | undefined => files.get(path.resolve(file));
export const heldNames = (folder: string): readonly string[] | undefined => folders.get(path.resolve(folder));

/** Hides the later bytes among the `read` ones at index `at` of `target`. Returns how many remain. */
export function heldPart(held: HeldFile, target: Buffer, at: number, position: number, read: number): number {
  const count = Math.max(Math.min(read, held.stats.size - position), 0);
  const written = Math.max(held.writtenBytes - position, 0);
  if (written < count) target.fill(0, at + written, at + count);
  return count;
}

function diskFileOf(held: HeldFile): DiskFile {
  const refuse = (): never => {
    throw new Error('A held file is only read.');
  };
  return {
    size: () => Promise.resolve(held.stats.size),
    async read(target, at, position) {
      const { bytesRead } = await promisify(fs.read)(held.fd, target, at, target.length - at, position);
      return heldPart(held, target, at, position, bytesRead);
    },
    write: refuse,
    resize: refuse,
    sync: refuse,
    close: () => Promise.resolve(),
  };
}

export const heldDisk: Disk = {
  ...systemDisk,
  open(file, mode) {
    const held = mode === 'read' ? heldFile(file) : undefined;
    return held === undefined ? systemDisk.open(file, mode) : Promise.resolve(diskFileOf(held));
  },
};
