import { readdirSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';

/** A history's files are named after the lowest id that they may contain. */

const namePattern = /^changes-(\d{16})\.db$/;

export const isSegmentName = (name: string): boolean => namePattern.test(name);

export const isSetAsideName = (name: string): boolean => name.endsWith('.db.damaged');

export const segmentFile = (folder: string, first: number): string =>
  path.join(folder, `changes-${String(first).padStart(16, '0')}.db`);

/** Returns the files oldest first, or none if the folder does not exist. */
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

const suffixes = ['', '-wal', '-shm'];

export function removeSegment(file: string): void {
  for (const suffix of suffixes) rmSync(`${file}${suffix}`, { force: true });
}

/** A file has this temporary name until its initial state is written. */
export const unfinishedName = (file: string): string => `${file}.new`;

/** Renames a damaged file, so that readers ignore it and an operator can still inspect it. */
export function setAside(file: string): void {
  renameSync(file, `${file}.damaged`);
  removeSegment(file);
}
