import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { closeSync, mkdirSync, openSync, rmSync, statfsSync, writeFileSync, writeSync } from 'node:fs';
import path from 'node:path';

/** A disk of a few megabytes, in memory. */
export interface SmallDisk {
  /** Fills all remaining space. */
  fill(): void;
  /** Uses all remaining inodes. */
  fillInodes(): void;
  /** Deletes what `fill` and `fillInodes` wrote. */
  free(): void;
  /** No file may be open for writing. */
  remount(mode: 'ro' | 'rw'): void;
  unmount(): void;
}

export function mountSmallDisk(folder: string, megabytes: number): SmallDisk {
  mkdirSync(folder, { recursive: true });
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${megabytes}m,nr_inodes=2000`, 'tmpfs', folder]);
  const inodes = path.join(folder, 'fill-inodes');
  return {
    fill() {
      const file = openSync(path.join(folder, 'fill'), 'a');
      const block = Buffer.alloc(4_096);
      try {
        for (;;) writeSync(file, block);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
      } finally {
        closeSync(file);
      }
    },
    fillInodes() {
      mkdirSync(inodes, { recursive: true });
      while (statfsSync(folder).ffree > 0) writeFileSync(path.join(inodes, randomUUID()), '');
    },
    free() {
      for (const filler of [path.join(folder, 'fill'), inodes])
        rmSync(filler, { recursive: true, force: true });
    },
    remount: (mode) => void execFileSync('mount', ['-o', `remount,${mode}`, folder]),
    unmount: () => void execFileSync('umount', [folder]),
  };
}
