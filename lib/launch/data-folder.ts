import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Database from 'libsql';
import { StartFault } from './fault';

/**
 * The data folder, held by one console at a time. The hold is a lock of the operating system on a small database file
 * (SQLite's own), which ends with the process however it ends; a file with a pid would outlive a kill -9.
 */
export function holdDataFolder(dataDir: string): () => void {
  const folder = path.join(dataDir, 'console');
  const holderFile = path.join(folder, 'holder.txt');
  let database: InstanceType<typeof Database> | null = null;
  try {
    makeFolder(folder);
    database = new Database(path.join(folder, 'hold.db'), { timeout: 0 });
    database.exec('PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE');
    writeFileSync(holderFile, String(process.pid));
  } catch (cause) {
    database?.close();
    const { code, message } = cause as NodeJS.ErrnoException;
    // SQLite's own faults come with an empty code and words for programmers.
    const reason = code || `${path.join(folder, 'hold.db')} cannot be opened for writing`;
    if (String(code).startsWith('SQLITE_BUSY') || /locked/.test(message)) {
      throw new StartFault(
        `The data folder ${dataDir} is in use by another Zoodeck (process ${readHolder(holderFile)}). ` +
          'Stop that one, or choose another folder with --data.',
        { cause },
      );
    }
    throw new StartFault(`The data folder ${dataDir} cannot be used (${reason}).`, { cause });
  }
  const held = database;
  return () => held.close();
}

/** This file exists while `zoodeck restore` swaps the data. */
export const restoreMarkOf = (dataDir: string): string => path.join(dataDir, 'restore-in-progress');

export function refuseInterruptedRestore(dataDir: string, start: string): void {
  if (!existsSync(restoreMarkOf(dataDir))) return;
  throw new StartFault(
    `A restore into ${dataDir} was interrupted, so its data is incomplete. Run "${start} restore FILE --force" again.`,
  );
}

/** Node's own recursive mkdir never returns where the system denies that a parent exists (below /proc). */
function makeFolder(folder: string): void {
  if (existsSync(folder)) return;
  const parent = path.dirname(folder);
  // A drive that Windows does not have is its own parent.
  if (parent !== folder) makeFolder(parent);
  mkdirSync(folder);
}

function readHolder(file: string): string {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    return 'unknown';
  }
}
