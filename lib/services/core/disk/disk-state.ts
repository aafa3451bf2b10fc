import 'server-only';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { holdReserve, probeWrite, releaseReserve, volumeOf, type Volume } from '@/lib/store/files/reserve';
import { diskFailureCode, isDiskFailure, tryWrite } from '@/lib/store/sqlite/disk-failure';
import type { Db } from '@/lib/store/sqlite/driver';
import { accessOf } from '@/lib/store/sqlite/open-or-wait';

// On a full disk, databases open for reading and become writable in place. An empty database in memory would drop users
// and protections, and accept changes whose journal is then lost.

/**
 * Whether the console's disk accepts writes. It counts as full from the first failed probe until the reserve fits again,
 * so that the room of the released reserve is left to the writes that cannot wait.
 */

export type DiskCause = 'space' | 'inodes' | 'quota' | 'readOnly';

export interface FullDisk {
  readonly since: number;
  readonly cause: DiskCause;
}

/** With this much free space, a request does not probe the disk first. */
const ampleBytes = 32 * 2 ** 20;
const ampleInodes = 32;
/** A failed attempt to hold the reserve writes megabytes. */
const attemptShare = 1 / 20;

export const consoleFolder = (): string => path.join(consoleHost().settings.dataDir, 'console');

export function causeOf(code: string, volume: Volume | null): DiskCause {
  if (code === 'EDQUOT') return 'quota';
  if (code === 'ENOSPC' || code === 'SQLITE_FULL') return volume?.inodes?.free === 0 ? 'inodes' : 'space';
  return 'readOnly';
}

class DiskState {
  full: FullDisk | null = null;
  hasReserve = false;
  nextAttemptAt = 0;
  /** After the last attempt. More than this is worth another attempt at once. */
  freeBytes = 0;
  readonly databases = new Set<Db>();
  /** Each stores what waited in memory, and throws if it cannot. */
  readonly catchUps = new Map<string, () => void>();
  /** Why one of them had to wait again at the last check. */
  catchUpError: unknown = null;
  onChange: ((full: FullDisk | null) => void) | null = null;
  isChecking = false;
}

const state = singleton('diskState', () => new DiskState());

/** The result of the last check. */
export const fullDisk = (): FullDisk | null => state().full;

/** Whether a probe has succeeded since the console started, or since the disk was last full. */
export const hasDiskAcceptedWrites = (): boolean => state().hasReserve;

/** The disk counts as full while this database cannot be opened for writing. */
export function watchDatabase(db: Db): void {
  if (accessOf(db) !== 'writable') state().databases.add(db);
}

/** Runs `store` at each check until the disk accepts it. It replaces a waiting function with the same name. */
export function catchUpLater(name: string, store: () => void): void {
  state().catchUps.set(name, store);
}

/** Runs a write now. If the disk does not accept it, repeats it when the disk does. */
export function writeOrCatchUp(name: string, write: () => void): void {
  state().catchUps.delete(name);
  if (!tryWrite(write)) catchUpLater(name, write);
}

/** Sets the one listener, which is called when the disk becomes full and when it has room again. */
export function onDiskChange(listener: (full: FullDisk | null) => void): void {
  state().onChange = listener;
  if (state().full !== null) listener(state().full);
}

/** Returns why the disk does not accept writes, or null. Other errors, such as permissions, have reports of their own. */
function probe(own: DiskState, folder: string): DiskCause | null {
  try {
    mkdirSync(folder, { recursive: true });
    if (own.hasReserve) probeWrite(folder);
    else holdReserve(folder);
    own.hasReserve = true;
    return null;
  } catch (error) {
    const code = diskFailureCode(error);
    if (code === null) return null;
    const volume = volumeOf(folder);
    // A failed attempt has given back the inodes that it took.
    const lacksInodes = (volume?.inodes?.free ?? Infinity) < ampleInodes && code === 'ENOSPC';
    return lacksInodes ? 'inodes' : causeOf(code, volume);
  }
}

function findCause(own: DiskState): DiskCause | null {
  const folder = consoleFolder();
  for (const db of own.databases) if (!db.open || accessOf(db) === 'writable') own.databases.delete(db);
  const cause = probe(own, folder) ?? (own.databases.size > 0 ? (own.full?.cause ?? 'space') : null);
  if (cause === null) return null;
  own.hasReserve = false;
  tryWrite(() => releaseReserve(folder));
  return cause;
}

function catchUp(own: DiskState): void {
  const { catchUps } = own;
  own.catchUpError = null;
  for (const [name, store] of [...catchUps]) {
    try {
      store();
    } catch (error) {
      if (isDiskFailure(error)) {
        own.catchUpError = error;
        continue;
      }
      consoleHost().log.error({ event: 'catchUpFailed', name, err: error }, 'a delayed write failed');
    }
    if (catchUps.get(name) === store) catchUps.delete(name);
  }
}

/** Throws if writes still wait although the disk has room, as when one database has become read-only. */
export function requireCaughtUp(): void {
  const { full, catchUpError } = state();
  if (full === null && catchUpError !== null) throw catchUpError;
}

/** Probes the disk, releases or restores the reserve, and stores what had to wait. */
export function checkDisk(): FullDisk | null {
  const own = state();
  if (own.isChecking) return own.full;
  own.isChecking = true;
  try {
    const before = own.full;
    const startedAt = performance.now();
    const freeBytes = volumeOf(consoleFolder())?.freeBytes ?? 0;
    if (before === null || startedAt >= own.nextAttemptAt || freeBytes > own.freeBytes) {
      const cause = findCause(own);
      own.full = cause === null ? null : { since: before?.since ?? clock.now(), cause };
      own.nextAttemptAt = startedAt + (performance.now() - startedAt) / attemptShare;
      own.freeBytes = volumeOf(consoleFolder())?.freeBytes ?? 0;
    }
    catchUp(own);
    if ((before === null) !== (own.full === null)) own.onChange?.(own.full);
    return own.full;
  } finally {
    own.isChecking = false;
  }
}

function hasAmpleSpace(): boolean {
  const volume = volumeOf(consoleFolder());
  return (
    volume === null || (volume.freeBytes >= ampleBytes && (volume.inodes?.free ?? Infinity) >= ampleInodes)
  );
}

/** Like `checkDisk`, but cheap while all is well. Call it before a write that matters. */
export function checkDiskIfInDoubt(): FullDisk | null {
  const { full, catchUps, databases } = state();
  return full === null && catchUps.size + databases.size === 0 && hasAmpleSpace() ? null : checkDisk();
}
