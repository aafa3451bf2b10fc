import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { isAsOldAs } from '@/server/runtime/process-age';
import { diskError, FolderInUseError, StorageError } from './errors';
import { lockName } from './files';

/**
 * Ensures that only one server uses a data folder. Apache has no such lock, and ignores the file. Node has no flock, so
 * the lock is a file that identifies its owner by pid, start time, boot id and pid namespace. The lock of a dead owner
 * (kill -9, power loss) is taken over. Two containers that share a folder cannot see each other's processes, so the
 * later one takes over the lock with a warning.
 */

interface Owner {
  readonly pid: number;
  /** The start time in clock ticks since boot, which detects a reused pid. Empty without /proc. */
  readonly startTime: string;
  /** The boot id and pid namespace in which `pid` is valid. */
  readonly system: string;
  readonly token: string;
}

export interface FolderLock {
  release(): void;
}

function readOrEmpty(file: string): string {
  try {
    return fs.readFileSync(file, 'utf8').trim();
  } catch {
    return '';
  }
}

function startTimeOf(pid: number): string {
  const text = readOrEmpty(`/proc/${pid}/stat`);
  // Field 2, the program's name in parentheses, may contain spaces. Field 22 is the 20th after it.
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  // A zombie has exited and has no open files.
  return fields[0] === 'Z' ? '' : (fields[19] ?? '');
}

function thisSystem(): string {
  let namespace = '';
  try {
    namespace = fs.readlinkSync('/proc/self/ns/pid');
  } catch {
    // Without /proc, only the pid is available.
  }
  return `${readOrEmpty('/proc/sys/kernel/random/boot_id')} ${namespace}`;
}

function isRunning(owner: Owner, file: string): boolean {
  try {
    process.kill(owner.pid, 0);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false;
  }
  if (startTimeOf(owner.pid) !== owner.startTime) return false;
  return owner.startTime !== '' || isAsOldAs(owner.pid, file);
}

function readOwner(file: string): Owner | null {
  try {
    const value = JSON.parse(fs.readFileSync(file, 'utf8')) as Partial<Owner>;
    return typeof value.pid === 'number' && typeof value.token === 'string' ? (value as Owner) : null;
  } catch {
    return null;
  }
}

/** Returns the running process that holds the lock. A process of another host or container cannot be checked. */
export function lockHolder(folder: string): number | 'unknown' | null {
  const file = path.join(folder, lockName);
  const owner = readOwner(file);
  if (owner === null) return null;
  if (owner.system !== thisSystem()) return 'unknown';
  return isRunning(owner, file) ? owner.pid : null;
}

/** Locks `folder`, or throws an error that names the owner. Calls `warn` if it takes over a lock that it cannot check. */
export function lockFolder(folder: string, warn: (sentence: string) => void): FolderLock {
  const file = path.join(folder, lockName);
  const system = thisSystem();
  const mine: Owner = { pid: process.pid, startTime: startTimeOf(process.pid), system, token: randomUUID() };
  const draft = `${file}.${mine.token}`;
  try {
    try {
      fs.writeFileSync(draft, `${JSON.stringify(mine)}\n`);
      holdLock(file, draft, mine, warn);
    } finally {
      fs.rmSync(draft, { force: true });
    }
  } catch (error) {
    if (error instanceof StorageError) throw error;
    throw diskError('Locking the data folder with', file, error);
  }
  return {
    release() {
      if (readOwner(file)?.token === mine.token) fs.rmSync(file, { force: true });
    },
  };
}

/** Fails with EEXIST if a lock exists. Linking is atomic, so nobody sees a partly written lock. */
function placeLock(draft: string, file: string): void {
  try {
    fs.linkSync(draft, file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') throw error;
    // exFAT and some network shares have no links.
    fs.copyFileSync(draft, file, fs.constants.COPYFILE_EXCL);
  }
}

function holdLock(file: string, draft: string, mine: Owner, warn: (sentence: string) => void): void {
  const attemptsMax = 5;
  for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
    try {
      placeLock(draft, file);
      return;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
    const owner = readOwner(file);
    if (owner !== null && owner.system === mine.system && isRunning(owner, file)) break;
    if (
      owner !== null &&
      owner.system !== mine.system &&
      owner.system.split(' ')[0] === mine.system.split(' ')[0]
    ) {
      warn(
        `${file} was left by process ${owner.pid} of another container; it is taken over. Make sure that no server runs there on the same folder.`,
      );
    }
    removeStale(file, owner);
  }
  const owner = readOwner(file);
  throw new FolderInUseError(
    `${path.dirname(file)} is in use by another running server (process ${owner?.pid ?? 'unknown'}); stop it, or choose another dataDir.`,
  );
}

/** Removes the dead owner's lock. Restores it if another server has taken the lock in the meantime. */
function removeStale(file: string, stale: Owner | null): void {
  const aside = `${file}.stale-${randomUUID()}`;
  try {
    fs.renameSync(file, aside);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return;
    throw error;
  }
  const moved = readOwner(aside);
  if (moved !== null && moved.token !== stale?.token) {
    try {
      placeLock(aside, file);
    } catch {
      // A third server holds the lock now; the next attempt sees it.
    }
  }
  fs.rmSync(aside, { force: true });
}
