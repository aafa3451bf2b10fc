import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { announcePresence, isPresent } from '@/server/runtime/presence';
import {
  attempt,
  hidesOtherUsers,
  isInContainer,
  isRunning,
  linkOrNull,
  nestedPidsOf,
  procPids,
  readOrEmpty,
  startTicksOf,
} from '@/server/runtime/proc-files';
import { isAsOldAs } from '@/server/runtime/process-age';
import { diskError, FolderInUseError, StorageError } from './errors';
import { lockName } from './files';

/**
 * Ensures that only one server uses a data folder. Apache has no such lock, and ignores the file. Node has no flock, so
 * the lock is a file that identifies its owner by pid, start time, boot id and pid namespace. The lock of a dead owner
 * (kill -9, power loss) is taken over, and so is the lock in a copy of the folder. A lock whose owner cannot be checked,
 * such as that of another container, is taken over with a warning, because every restarted container leaves one.
 */

interface Owner {
  readonly pid: number;
  /** The start time in clock ticks since boot, which detects a reused pid. Empty without /proc. */
  readonly startTime: string;
  /** The boot id and pid namespace in which `pid` is valid. */
  readonly system: string;
  readonly token: string;
  /** The locked folder. A copy differs in both, whereas some file systems renumber a folder. */
  readonly folder?: { readonly path: string; readonly inode: string };
  /** Whether the owner has announced its presence under `token`. */
  readonly isAnnounced?: boolean;
  readonly isCommand?: boolean;
}

export interface FolderLock {
  release(): void;
}

export type LockHolder =
  /** `pid` is valid in this namespace. It is null if the holder runs where this process cannot see it. */
  | {
      readonly state: 'running';
      readonly pid: number | null;
      readonly isCommand: boolean;
      /** The lock names no folder, so it may have been copied from another. */
      readonly mayBeCopied: boolean;
    }
  /** `doubt` is a sentence without its period. */
  | { readonly state: 'unknown'; readonly doubt: string };

const thisSystem = (): string =>
  `${readOrEmpty('/proc/sys/kernel/random/boot_id').trim()} ${linkOrNull('/proc/self/ns/pid') ?? ''}`;

function identify(folder: string): NonNullable<Owner['folder']> {
  const { dev, ino } = fs.statSync(folder, { bigint: true });
  return { path: fs.realpathSync(folder), inode: `${dev}:${ino}` };
}

function readOwner(file: string): Owner | null {
  const value = attempt(() => JSON.parse(fs.readFileSync(file, 'utf8')) as Partial<Owner>);
  const { pid = 0, token, system } = value ?? {};
  const isValid = Number.isInteger(pid) && pid > 0 && typeof token === 'string' && typeof system === 'string';
  return isValid ? (value as Owner) : null;
}

/** An owner that has ended never returns, and asking takes time. */
const absentTokens = new Set<string>();

function answers({ isAnnounced, token }: Owner): boolean {
  if (isAnnounced === true && !absentTokens.has(token) && isPresent(token)) return true;
  absentTokens.add(token);
  return false;
}

const running = (owner: Owner, pid: number | null): LockHolder => ({
  state: 'running',
  pid,
  isCommand: owner.isCommand === true,
  mayBeCopied: owner.folder === undefined,
});

/** The host sees the processes of its containers, under other pids. */
function holderInOtherNamespace(owner: Owner, file: string): LockHolder | null {
  const pid = procPids().find(
    (one) =>
      startTicksOf(one) === owner.startTime && nestedPidsOf(one).at(-1) === owner.pid && isRunning(one),
  );
  if (pid !== undefined || answers(owner)) return running(owner, pid ?? null);
  if (!isInContainer() && !hidesOtherUsers()) return null;
  return { state: 'unknown', doubt: `${file} was written by process ${owner.pid} of another container` };
}

/** For a process whose start time cannot be compared. */
function holderWithoutProc(owner: Owner, file: string): LockHolder | null {
  if (answers(owner)) return running(owner, owner.pid);
  // Linux has these addresses once for each network namespace, so only on Windows does silence prove the end.
  if (owner.isAnnounced === true && process.platform === 'win32') return null;
  const isOldEnough = isAsOldAs(owner.pid, file);
  if (isOldEnough !== null) return isOldEnough ? running(owner, owner.pid) : null;
  return { state: 'unknown', doubt: `${file} names process ${owner.pid}, which cannot be identified` };
}

function holderOf(owner: Owner | null, file: string): LockHolder | null {
  const here = attempt(() => identify(path.dirname(file)));
  if (owner === null || here === null) return null;
  const [boot, namespace] = owner.system.split(' ');
  const [thisBoot, thisNamespace] = thisSystem().split(' ');
  if (boot && thisBoot && boot !== thisBoot) return null;
  const isElsewhere = Boolean(namespace && thisNamespace && namespace !== thisNamespace);
  const locked = owner.folder ?? here;
  if (locked.inode !== here.inode && (isElsewhere || locked.path !== here.path)) return null;
  if (isElsewhere) return holderInOtherNamespace(owner, file);
  if (!isRunning(owner.pid)) return null;
  const startTime = startTicksOf(owner.pid);
  if (startTime === '' || owner.startTime === '') return holderWithoutProc(owner, file);
  return startTime === owner.startTime ? running(owner, owner.pid) : null;
}

/** Returns null if the folder has no lock, or a stale one. */
export function lockHolder(folder: string): LockHolder | null {
  const file = path.join(folder, lockName);
  try {
    fs.accessSync(file, fs.constants.R_OK);
  } catch (error) {
    const isDenied = (error as NodeJS.ErrnoException).code === 'EACCES';
    return isDenied ? { state: 'unknown', doubt: `this user may not read ${file}` } : null;
  }
  return holderOf(readOwner(file), file);
}

/** For a process that was killed, perhaps while it took the lock. */
export function removeLockDrafts(folder: string, pid: number): void {
  for (const name of attempt(() => fs.readdirSync(folder)) ?? [])
    if (name.startsWith(`${lockName}.${pid}-`)) fs.rmSync(path.join(folder, name), { force: true });
}

/**
 * Locks `folder`, or throws an error that names the owner. Calls `warn` if it takes over a lock that it cannot check.
 * `zkServer stop` ends the holder only if that is a server.
 */
export function lockFolder(
  folder: string,
  warn: (sentence: string) => void,
  holder: 'server' | 'command' = 'server',
): FolderLock {
  const file = path.join(folder, lockName);
  const token = randomUUID();
  const draft = `${file}.${process.pid}-${token}`;
  const presence = announcePresence(token);
  try {
    const mine: Owner = {
      pid: process.pid,
      startTime: startTicksOf(process.pid),
      system: thisSystem(),
      token,
      folder: identify(folder),
      isAnnounced: presence !== null,
      isCommand: holder === 'command',
    };
    try {
      fs.writeFileSync(draft, `${JSON.stringify(mine)}\n`);
      holdLock(file, draft, warn);
    } finally {
      fs.rmSync(draft, { force: true });
    }
  } catch (error) {
    presence?.close();
    if (error instanceof StorageError) throw error;
    throw diskError('Locking the data folder with', file, error);
  }
  return {
    release() {
      if (readOwner(file)?.token === token) fs.rmSync(file, { force: true });
      presence?.close();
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

function holdLock(file: string, draft: string, warn: (sentence: string) => void): void {
  const attemptsMax = 5;
  for (let round = 0; round < attemptsMax; round += 1) {
    try {
      placeLock(draft, file);
      return;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
    const owner = readOwner(file);
    const holder = holderOf(owner, file);
    if (holder?.state === 'running') break;
    if (holder !== null)
      warn(
        `${holder.doubt}; the lock is taken over. Make sure that no other server runs on the same folder.`,
      );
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
