import { chmodSync, existsSync, lstatSync, readdirSync, realpathSync, statSync, type Stats } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { systemCodeOf } from '@/lib/base/system-code';
import { isServerFolder, keptPrefix, stagingName } from './archive/format';

/**
 * Keeps other users of the machine out of the data folder, which has values that ACLs hide. It only takes permissions
 * from the group and from others, and only on what is Zoodeck's. A failure never stops a start.
 */

const othersBits = 0o077;
const stickyBit = 0o1000;
/** A closed folder already protects all that is below it, so the rest of a large one can keep its modes. */
const entriesMax = 5_000;

/** Runs `work`, whose new files and child processes are private. Other code keeps the umask, because it also writes to shared folders. */
export function withPrivateFiles<Result>(work: () => Result): Result {
  const before = process.umask(othersBits);
  try {
    return work();
  } finally {
    process.umask(before);
  }
}

function orNull<Result>(work: () => Result): Result | null {
  try {
    return work();
  } catch {
    return null;
  }
}

function close(file: string, { mode }: Stats): void {
  if ((mode & othersBits) !== 0) chmodSync(file, mode & 0o7777 & ~othersBits);
}

/** Links are not followed, because they can lead to anything. */
function closeBelow(folder: string): void {
  const waiting = [folder];
  let left = entriesMax;
  for (const parent of waiting) {
    for (const name of orNull(() => readdirSync(parent)) ?? []) {
      if ((left -= 1) < 0) return;
      const file = path.join(parent, name);
      const found = orNull(() => lstatSync(file));
      if (found === null || found.isSymbolicLink()) continue;
      orNull(() => close(file, found));
      if (found.isDirectory()) waiting.push(file);
    }
  }
}

/** Others may depend on the mode of a mount point, a home folder or a folder like /tmp, even while it is empty. */
function isSharedPlace(folder: string): boolean {
  const real = realpathSync(folder);
  const { uid, mode, dev } = statSync(real);
  const isMountPoint = dev !== statSync(path.dirname(real)).dev;
  const isHome = real === orNull(() => realpathSync(homedir()));
  return uid !== process.geteuid?.() || (mode & stickyBit) !== 0 || isMountPoint || isHome;
}

const isBackup = (name: string): boolean => /^\d{4}-\d\d-\d\dT\d{6}Z_|^not-uploaded$/.test(name);

/** The name `backups` is common, so a folder or a link of that name can also hold other people's files. */
function closeBackups(folder: string): void {
  const names = readdirSync(folder);
  if (names.every(isBackup) && !isSharedPlace(folder)) {
    close(folder, statSync(folder));
    return closeBelow(folder);
  }
  for (const name of names.filter(isBackup).slice(0, entriesMax)) {
    const found = lstatSync(path.join(folder, name));
    if (!found.isSymbolicLink()) close(path.join(folder, name), found);
  }
}

/** In a shared folder, anybody can create an entry with one of Zoodeck's names. */
export function isOwnEntry(file: string): boolean {
  const uid = orNull(() => lstatSync(file).uid);
  return uid === 0 || uid === process.geteuid?.();
}

function isPrivatePart(dataDir: string, name: string): boolean {
  if (name.startsWith(keptPrefix)) return isOwnEntry(path.join(dataDir, name));
  if (!isServerFolder(name)) return name === 'console' || name === stagingName;
  return ['zoo.cfg', 'data', 'version-2'].some((part) => existsSync(path.join(dataDir, name, part)));
}

/** Returns a warning for each folder that other users can still open. */
export function protectDataFolder(dataDir: string): string[] {
  if (process.platform === 'win32') return windowsWarnings(dataDir, process.env);
  const names = orNull(() => readdirSync(dataDir)) ?? ['console'];
  const parts = names.filter((name) => isPrivatePart(dataDir, name));
  orNull(() => {
    const hasOnlyOwn = names.every((name) => parts.includes(name) || name === 'backups');
    if (hasOnlyOwn && !isSharedPlace(dataDir)) close(dataDir, statSync(dataDir));
  });
  orNull(() => closeBackups(path.join(dataDir, 'backups')));
  return parts.flatMap((name) => {
    const folder = path.join(dataDir, name);
    // A link here is followed, because users move these folders to other disks.
    const found = orNull(() => statSync(folder));
    if (found?.isDirectory() !== true) return [];
    closeBelow(folder);
    try {
      close(folder, found);
      return [];
    } catch (error) {
      return `other users may be able to read ${folder}, because its mode cannot be changed (${systemCodeOf(error)}).`;
    }
  });
}

/** Windows has no modes. A folder inherits its permissions, which are private in the user's profile. */
export function windowsWarnings(
  dataDir: string,
  env: Readonly<Record<string, string | undefined>>,
): string[] {
  const isBelow = (parent: string | undefined): boolean =>
    Boolean(parent) && !/^(\.\.(\\|$)|[a-z]:|\\)/i.test(path.win32.relative(parent!, dataDir));
  if (isBelow(env.USERPROFILE) || isBelow(env.LOCALAPPDATA)) return [];
  return [
    `the data folder ${dataDir} is outside your user profile. Check in its Properties > Security that other users cannot read it.`,
  ];
}
