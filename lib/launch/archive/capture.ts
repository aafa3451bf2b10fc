import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { sqlText } from '@/lib/store/sqlite/text';
import { StartupError } from '../startup-error';
import { separateLogLine } from '../zoo-cfg';
import { copyLog } from './copy-log';
import { isLockFile, isServerFolder } from './format';

/**
 * Copies the data of a running console to a staging folder. SQLite copies each database as of one transaction. The order keeps the parts
 * consistent with each other, because each part refers only to what a later one has:
 *
 * 1. The recorders. After a restore they get what they lack from the leader.
 * 2. The console's history, which names the author of each recorded change that the console made.
 * 3. The accounts, with the audit log of these changes.
 * 4. The bundled servers. If they were behind the history, the console would take them for another cluster.
 */

const attemptsMax = 10;

const temporaryFolders = /^console\/(uploads|comparisons|opened-snapshots|recovery-builds)$/;
const temporaryFiles =
  /(\.db-(wal|shm|journal)|\.db\.new|\.(part|tmp|unfinished|pid)|\/zoodeck\.lock|\/server\.log[^/]*)$/;

const isDatabase = (name: string): boolean => name.endsWith('.db');
const isLog = (name: string): boolean => /\/log\.[0-9a-f]+$/.test(name);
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
    const db = connectDatabase(`${pathToFileURL(from).href}?mode=rw`, { timeout: 10_000 });
    try {
      db.exec(`VACUUM INTO ${sqlText(to)}`);
    } finally {
      db.close();
    }
  } catch (cause) {
    // Throws ENOENT if the file is gone.
    statSync(from);
    throw new StartupError(`The database ${from} cannot be copied: ${(cause as Error).message}.`, { cause });
  }
}

class Capture {
  constructor(
    private readonly dataDir: string,
    private readonly staging: string,
  ) {}

  /** Leaves out a file that was deleted since it was listed. */
  file(name: string): void {
    const [from, to] = [path.join(this.dataDir, name), path.join(this.staging, name)];
    mkdirSync(path.dirname(to), { recursive: true });
    try {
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
  folder(name: string): void {
    // A recorder writes only to its newest database. The others may be large, so they are copied once.
    const finished = new Set(filesAt(this.dataDir, name).filter(isDatabase).slice(0, -1));
    for (const file of finished) this.file(file);
    for (let attempt = 1; attempt <= attemptsMax; attempt += 1) {
      const files = filesAt(this.dataDir, name);
      const before = this.stateOf(files);
      const rest = files.filter((file) => !finished.has(file));
      for (const file of [...rest.filter((one) => !isLog(one)), ...rest.filter(isLog)]) this.file(file);
      if (this.stateOf(filesAt(this.dataDir, name)) === before) return;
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

/** Returns the top-level folders that it copied. Stored backups never change, so they need no copy. */
export function captureData(dataDir: string, staging: string): string[] {
  const capture = new Capture(dataDir, staging);
  const recorders = 'console/recorder';
  for (const name of namesIn(path.join(dataDir, recorders))) capture.folder(`${recorders}/${name}`);
  const accounts = 'console/access.db';
  const files = filesAt(dataDir, 'console').filter((name) => !name.startsWith(`${recorders}/`));
  for (const name of [...files.filter((one) => one !== accounts), accounts]) capture.file(name);
  const servers = namesIn(dataDir).filter(isServerFolder);
  // Snapshots without their logs would silently restore an older tree.
  if (servers.some((name) => keepsDataElsewhere(path.join(dataDir, name)))) return ['console'];
  for (const name of servers) capture.folder(name);
  return ['console', ...servers];
}
