// Allows one build per folder at a time. A second start waits for the first build instead of corrupting it.
import { mkdirSync } from 'node:fs';
import path from 'node:path';
// The console's driver has to be built first.
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';

const sqliteBusy = 5;
const tryAgainMs = 300;

function tryLock(database: DatabaseSync): boolean {
  try {
    database.exec('PRAGMA journal_mode = MEMORY; BEGIN IMMEDIATE');
    return true;
  } catch (error) {
    if ((error as { errcode?: number }).errcode === sqliteBusy) return false;
    throw error;
  }
}

/** Uses SQLite's file lock, which the operating system releases however the process ends. */
export async function alone<Result>(folder: string, work: () => Promise<Result>): Promise<Result> {
  mkdirSync(folder, { recursive: true });
  using database = new DatabaseSync(path.join(folder, 'build-lock.db'));
  if (!tryLock(database)) {
    process.stderr.write('Another start is building here; waiting for it.\n');
    while (!tryLock(database)) await sleep(tryAgainMs);
  }
  return await work();
}
