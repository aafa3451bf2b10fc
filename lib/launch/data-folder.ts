import { accessSync, constants, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { probeWrite, releaseReserve } from '@/lib/store/files/reserve';
import { isDiskFailure, tryWrite } from '@/lib/store/sqlite/disk-failure';
import { connectDatabase, type Db } from '@/lib/store/sqlite/driver';
import { StartupError } from './startup-error';

const lockAgainMs = 500;
const openingBytes = 256 * 1024;

/** Another console has the data folder, and its address is known. */
export class AlreadyRunning extends StartupError {
  constructor(
    readonly url: string,
    refusal: string,
    cause: unknown,
  ) {
    super(`Zoodeck is already running at ${url}\n${refusal}`, { cause });
  }
}

/**
 * Locks the data folder for this console, and returns the unlock function. It uses SQLite's file lock, which the
 * operating system releases however the process ends. A pid file would survive kill -9.
 */
export function lockDataFolder(dataDir: string): () => void {
  const folder = path.join(dataDir, 'console');
  const holderFile = path.join(folder, 'holder.txt');
  let database: Db | null = null;
  try {
    makeFolder(folder, 0o700);
    database = connectDatabase(path.join(folder, 'hold.db'), { timeout: 0 });
    // A journal on the disk would need room.
    database.exec('PRAGMA journal_mode = MEMORY; PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE');
    // On a full disk the databases need the reserve to open.
    if (!tryWrite(() => probeWrite(folder, openingBytes))) tryWrite(() => releaseReserve(folder));
    tryWrite(() => rmSync(addressFileOf(dataDir), { force: true }));
    tryWrite(() => writeFileSync(holderFile, String(process.pid)));
  } catch (cause) {
    database?.close();
    const { code } = cause as NodeJS.ErrnoException;
    const reason =
      code === 'SQLITE_CANTOPEN' ? `${path.join(folder, 'hold.db')} cannot be opened for writing` : code;
    if (code === 'SQLITE_BUSY') {
      throw inUseError(dataDir, textOf(holderFile) || 'unknown', cause);
    }
    throw new StartupError(`The data folder ${dataDir} cannot be used (${reason}).`, { cause });
  }
  const held = database;
  return () => held.close();
}

function isReadOnly(dataDir: string): boolean {
  try {
    accessSync(path.join(dataDir, 'console'), constants.W_OK);
    return false;
  } catch (error) {
    return isDiskFailure(error);
  }
}

/** On a read-only volume the lock excludes nobody, so it is taken again when the volume accepts writes. */
export function holdDataFolder(dataDir: string, onLost: (error: Error) => void): () => void {
  let release = lockDataFolder(dataDir);
  if (!isReadOnly(dataDir)) return release;
  const timer = setInterval(() => {
    if (isReadOnly(dataDir)) return;
    clearInterval(timer);
    release();
    release = () => undefined;
    try {
      release = lockDataFolder(dataDir);
    } catch (error) {
      onLost(error as Error);
    }
  }, lockAgainMs).unref();
  return () => {
    clearInterval(timer);
    release();
  };
}

/** This file exists while `zoodeck restore` swaps the data. */
export const restoreMarkOf = (dataDir: string): string => path.join(dataDir, 'restore-in-progress');

export function refuseInterruptedRestore(dataDir: string, start: string): void {
  if (!existsSync(restoreMarkOf(dataDir))) return;
  throw new StartupError(
    `A restore into ${dataDir} was interrupted, so its data is incomplete. Run "${start} restore FILE --force" again.`,
  );
}

/** Node's recursive mkdir hangs if the system reports an existing parent as missing (below /proc). */
function makeFolder(folder: string, mode?: number): void {
  if (existsSync(folder)) return;
  const parent = path.dirname(folder);
  // On Windows, a missing drive is its own parent.
  if (parent !== folder) makeFolder(parent);
  mkdirSync(folder, mode);
}

const addressFileOf = (dataDir: string): string => path.join(dataDir, 'console', 'holder-address.txt');

/** Leaves the console's address for a second start. The file outlives the process, so it names its writer. */
export function noteAddress(dataDir: string, url: string): void {
  tryWrite(() => writeFileSync(addressFileOf(dataDir), `${process.pid} ${url}\n`));
}

function inUseError(dataDir: string, pid: string, cause: unknown): StartupError {
  const [writer, url = ''] = textOf(addressFileOf(dataDir)).split(' ');
  const inUse = `The data folder ${dataDir} is in use by another Zoodeck (process ${pid}).`;
  const refusal = `${inUse} Stop that one, or choose another folder with --data.`;
  return writer === pid ? new AlreadyRunning(url, refusal, cause) : new StartupError(refusal, { cause });
}

function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch {
    return '';
  }
}
