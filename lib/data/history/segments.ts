import { readdirSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';

/** The files of a history, named by the first id that they may have. */

const namePattern = /^changes-(\d{16})\.db$/;

export const segmentFile = (folder: string, first: number): string =>
  path.join(folder, `changes-${String(first).padStart(16, '0')}.db`);

/** Oldest first; none where there is no folder. */
export function listSegments(folder: string): { readonly file: string; readonly first: number }[] {
  let names: string[];
  try {
    names = readdirSync(folder);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
  return names
    .flatMap((name) => {
      const first = namePattern.exec(name)?.[1];
      return first === undefined ? [] : [{ file: path.join(folder, name), first: Number(first) }];
    })
    .sort((a, b) => a.first - b.first);
}

const ends = ['', '-wal', '-shm'];

export function removeSegment(file: string): void {
  for (const end of ends) rmSync(`${file}${end}`, { force: true });
}

/** A file appears under its name only when it has what every file has. */
export const unfinishedName = (file: string): string => `${file}.new`;

/** Under a name that nobody reads, for whoever wants to look at it. */
export function setAside(file: string): void {
  renameSync(file, `${file}.damaged`);
  removeSegment(file);
}
