import 'server-only';
import type { Stats } from 'node:fs';
import { lstat, readdir, stat } from 'node:fs/promises';
import path from 'node:path';

/** Measures files without blocking. Files come and go meanwhile, and some folders belong to other users. */

export interface Usage {
  readonly bytes: number;
  readonly largestBytes: number;
  /** The last write of any content, or 0. */
  readonly writtenAt: number;
}

const nothing: Usage = { bytes: 0, largestBytes: 0, writtenAt: 0 };
const skipped = ['ENOENT', 'ENOTDIR', 'EACCES', 'EPERM', 'ELOOP'];

function ifReadable<Value>(reading: Promise<Value>): Promise<Value | null> {
  return reading.catch((error: NodeJS.ErrnoException) => {
    if (skipped.includes(error.code ?? '')) return null;
    throw error;
  });
}

export const namesIn = async (folder: string): Promise<string[]> => (await ifReadable(readdir(folder))) ?? [];

export const deviceOf = async (file: string): Promise<number | null> =>
  (await ifReadable(stat(file)))?.dev ?? null;

async function measure(file: string, found: Stats | null): Promise<Usage> {
  if (found?.isFile() === true) {
    // Transaction logs are padded with holes.
    const bytes = found.blocks > 0 ? Math.min(found.size, found.blocks * 512) : found.size;
    // Reading a database changes its shared memory.
    return {
      bytes,
      largestBytes: bytes,
      writtenAt: bytes === 0 || file.endsWith('-shm') ? 0 : found.mtimeMs,
    };
  }
  if (found?.isDirectory() !== true) return nothing;
  const parts: Usage[] = [];
  // One at a time, because name lookups and password hashes share the thread pool.
  for (const name of await namesIn(file)) {
    const inner = path.join(file, name);
    parts.push(await measure(inner, await ifReadable(lstat(inner))));
  }
  return totalOf(parts);
}

export const totalOf = (parts: readonly Usage[]): Usage =>
  parts.reduce(
    (total, part) => ({
      bytes: total.bytes + part.bytes,
      largestBytes: Math.max(total.largestBytes, part.largestBytes),
      writtenAt: Math.max(total.writtenAt, part.writtenAt),
    }),
    nothing,
  );

/** Follows a link only at the top, because users move large folders to other disks. */
export const usageOf = async (file: string): Promise<Usage> => measure(file, await ifReadable(stat(file)));

/** With its log and shared memory. */
export const databaseUsage = async (file: string): Promise<Usage> =>
  totalOf(await Promise.all(['', '-wal', '-shm'].map((suffix) => usageOf(`${file}${suffix}`))));
