import {
  copyFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statfsSync,
  statSync,
} from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { archiveStateName } from '@/lib/archive/state';
import { formatBytes } from '@/lib/base/format';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { StartupError } from '../startup-error';
import { separateLogLine } from '../zoo-cfg';
import { copyLog } from './copy-log';
import { isLockFile, isServerFolder } from './format';

/**
 * Copies the data of a running console to a staging folder, one part at a time, so that it needs little space. SQLite copies each database as of one transaction. The order keeps the parts
 * consistent with each other, because each part refers only to what a later one has:
 *
 * 1. The recorders. After a restore they get what they lack from the leader.
 * 2. The console's history, which names the author of each recorded change that the console made.
 * 3. The accounts, with the audit log of these changes.
 * 4. The bundled servers. If they were behind the history, the console would take them for another cluster.
 */

const attemptsMax = 10;

const temporaryFolders = /^console\/(uploads|comparisons|opened-snapshots|recovery-builds|archive-staging)$/;
const temporaryFiles =
  /(\.db-(wal|shm|journal)|\.db\.new|\.(part|tmp|unfinished|pid|damaged)|^console\/databases\.json|\/zoodeck\.lock|\/server\.log[^/]*)$/;

const isDatabase = (name: string): boolean => name.endsWith('.db');
const isLog = (name: string): boolean => /\/log\.[0-9a-f]+$/.test(name);
const isSnapshot = (name: string): boolean => /\/snapshot\.[0-9a-f]+(\.\w+)?$/.test(name);
/** It changes all the time, and is copied before the logs that it describes. */
const isSpanEnd = (name: string): boolean => name.endsWith('/span-end.json');
const isMissing = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'ENOENT';

/** The sorted names in a folder; none if it does not exist. */
export function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch (error) {
    if (isMissing(error)) return [];
    throw error;
  }
}

/**
 * Lists the non-temporary files at or below `name`, relative to the root. It follows links, because users move large
 * folders to other disks.
 */
export function filesAt(root: string, name: string): string[] {
  if (temporaryFolders.test(name)) return [];
  const found = statSync(path.join(root, name), { throwIfNoEntry: false });
  if (found?.isDirectory() === true)
    return namesIn(path.join(root, name)).flatMap((child) => filesAt(root, `${name}/${child}`));
  return found?.isFile() === true && !temporaryFiles.test(name) && !isLockFile(name) ? [name] : [];
}

function copyDatabase(from: string, to: string): void {
  try {
    // This mode does not create a file that a recorder has just deleted.
    using db = connectDatabase(`${pathToFileURL(from).href}?mode=rw`, { timeout: 10_000 });
    db.prepare('VACUUM INTO ?').run(to);
  } catch (cause) {
    // Throws ENOENT if the file is gone.
    statSync(from);
    throw new StartupError(`The database ${from} cannot be copied: ${(cause as Error).message}.`, { cause });
  }
}

/** A link takes no space, and keeps the content if the original is deleted. Returns false on another disk. */
function link(from: string, to: string): boolean {
  try {
    linkSync(from, to);
    return true;
  } catch {
    return false;
  }
}

export interface CaptureOptions {
  readonly dataDir: string;
  readonly staging: string;
  /** If set, a copy is refused unless it leaves this much free. */
  readonly reservedBytes?: number;
  /** Gets the space that the next copy needs, together with those that are still in the staging folder. */
  readonly onCopy?: (bytes: number) => void;
}

class Capture {
  private readonly dataDir: string;
  private readonly staging: string;

  constructor(private readonly options: CaptureOptions) {
    this.dataDir = options.dataDir;
    this.staging = options.staging;
  }

  private requireRoom(file: string): void {
    const { reservedBytes, onCopy } = this.options;
    if (reservedBytes === undefined) return;
    const { size } = statSync(file);
    const copies = filesAt(this.staging, '.').map((name) => statSync(path.join(this.staging, name)));
    onCopy?.(copies.reduce((sum, copy) => sum + (copy.nlink === 1 ? copy.size : 0), size));
    const needed = size + reservedBytes;
    const { bavail, bsize } = statfsSync(this.staging);
    if (needed > bavail * bsize)
      throw new StartupError(
        `A copy of ${file} needs ${formatBytes(needed, 'en')} of free disk space, and ${formatBytes(bavail * bsize, 'en')} are free.`,
      );
  }

  /** Leaves out a file that was deleted since it was listed. */
  file(name: string, isFinished = false): void {
    const from = path.join(this.dataDir, name);
    const to = path.join(this.staging, name);
    mkdirSync(path.dirname(to), { recursive: true });
    try {
      if (isFinished && link(from, to)) return;
      this.requireRoom(from);
      if (isDatabase(name)) copyDatabase(from, to);
      else if (isLog(name)) copyLog(from, to);
      else copyFileSync(from, to);
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
  }

  /**
   * The folder of a server or a recorder. Its files fit together only if no snapshot, log or epoch was added while they were copied.
   * Logs come last, because a recorder's history must not be ahead of them.
   */
  *folder(name: string): Generator<void> {
    // Only the newest database of each history is written. The others may be large, so they are copied once.
    const databases = filesAt(this.dataDir, name).filter(isDatabase);
    const finished = new Set(
      databases.filter((file, index) => path.dirname(databases[index + 1] ?? '') === path.dirname(file)),
    );
    for (const file of finished) yield this.file(file);
    for (let attempt = 1; attempt <= attemptsMax; attempt += 1) {
      const files = filesAt(this.dataDir, name);
      const before = this.stateOf(files);
      const rest = files.filter((file) => !finished.has(file));
      const logs = rest.filter(isLog).sort((one, other) => one.length - other.length);
      for (const file of rest.filter((one) => !isLog(one))) this.file(file, isSnapshot(file));
      // A member may truncate an earlier log when it rejoins, so only those of a recorder are linked.
      for (const file of logs) this.file(file, !isServerFolder(name) && file !== logs.at(-1));
      if (this.stateOf(filesAt(this.dataDir, name)) === before) return yield;
      for (const file of rest) rmSync(path.join(this.staging, file), { force: true });
    }
    throw new StartupError(
      `${path.join(this.dataDir, name)} got new files during each of ${attemptsMax} attempts to copy it. ` +
        'Try again when the cluster is less busy, or stop the console first.',
    );
  }

  private stateOf(files: readonly string[]): string {
    const changedAt = (file: string): number | undefined =>
      statSync(path.join(this.dataDir, file), { throwIfNoEntry: false })?.mtimeMs;
    return files
      .map((file) =>
        isDatabase(file) || isLog(file) || isSpanEnd(file) ? file : `${file} ${changedAt(file)}`,
      )
      .join();
  }
}

function keepsDataElsewhere(folder: string): boolean {
  const config = path.join(folder, 'zoo.cfg');
  return existsSync(config) && separateLogLine(readFileSync(config, 'utf8')) !== undefined;
}

/** The top-level folders that `captureData` copies. Stored backups never change, so they need no copy. */
export function capturedFolders(dataDir: string): string[] {
  const servers = namesIn(dataDir).filter(isServerFolder);
  // Snapshots without their logs would silently restore an older tree.
  return servers.some((name) => keepsDataElsewhere(path.join(dataDir, name)))
    ? ['console']
    : ['console', ...servers];
}

/** Yields after each part. The caller then takes the files out of the staging folder. */
export function* captureData(options: CaptureOptions): Generator<void> {
  const { dataDir } = options;
  const capture = new Capture(options);
  // A replaced console reads this file without downloading the rest.
  yield capture.file(archiveStateName);
  const recorders = 'console/recorder';
  for (const name of namesIn(path.join(dataDir, recorders))) yield* capture.folder(`${recorders}/${name}`);
  const accounts = 'console/access.db';
  const files = filesAt(dataDir, 'console').filter(
    (name) => !name.startsWith(`${recorders}/`) && name !== accounts && name !== archiveStateName,
  );
  for (const name of files.filter((one) => !isDatabase(one))) capture.file(name);
  for (const name of [...files.filter(isDatabase), accounts]) yield capture.file(name);
  for (const name of capturedFolders(dataDir).filter(isServerFolder)) yield* capture.folder(name);
}
