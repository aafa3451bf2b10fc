import { readFileSync } from 'node:fs';
import path from 'node:path';
import { updateFile } from '@/lib/store/files/durable-file';

/**
 * `console/release.txt`: the release that last ran on a data folder, so that an earlier one can name it. Archives
 * include the file. It decides nothing, because only the schema versions say whether the data can be read.
 */

const fileOf = (dataDir: string): string => path.join(dataDir, 'console', 'release.txt');

/** Call it before a database is migrated, but not earlier: a folder with this file no longer counts as empty. */
export function recordRelease(dataDir: string, release: string): void {
  try {
    updateFile(fileOf(dataDir), `${release}\n`);
  } catch {
    // The console must also start on a full or read-only disk, which has its own problem.
  }
}

/** Returns the recorded release if it is later than `own`. A command such as `user add` migrates without recording itself. */
export function laterRelease(dataDir: string, own: string): string | null {
  try {
    const recorded = readFileSync(fileOf(dataDir), 'utf8').trim();
    const isVersion = /^\d+\.\d+\.\d+[\w.+-]{0,40}$/.test(recorded);
    return isVersion && recorded.localeCompare(own, 'en', { numeric: true }) > 0 ? recorded : null;
  } catch {
    return null;
  }
}
