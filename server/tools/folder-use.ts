import fs from 'node:fs';
import path from 'node:path';
import { attempt, namesIn } from '@/server/runtime/proc-files';
import { isJava, type OpenLog, type ProcessEntry, type ProcessTable } from '@/server/runtime/process-table';
import { isSameFile, processTable } from '@/server/runtime/processes';
import { logsAmong, snapshotsAmong } from '@/server/storage/files';
import { lockHolder } from '@/server/storage/lock';
import { blindSpotOf, serverFilesIn } from './blind-spots';
import { namedFolders } from './named-folders';
import { recognize, serverArguments, type ServerProcess } from './running-servers';

/**
 * Decides whether a server uses a data folder. Ours holds a lock. Apache's takes none, and opens its log only for the
 * first write, so its arguments and its zoo.cfg count too. Folders are compared by inode, so a link leads to the same
 * server, and a copy to none. Nothing is written, and no server is contacted.
 */

export interface FolderUser {
  /** The folder with the data files. */
  readonly folder: string;
  /** Null if it runs in a container that this process cannot look into. */
  readonly pid: number | null;
  /** Null for another program, such as one with an embedded server, or a command that repairs the folder. */
  readonly server: ServerProcess | null;
  /** The strongest evidence. */
  readonly sign: 'lock' | 'open log' | 'settings';
}

export interface Doubt {
  readonly folder: string;
  /** A sentence without its period. */
  readonly reason: string;
  /** A lock that cannot be checked, the pid of a JVM, or the limits of this system. */
  readonly about: 'lock' | number | 'system';
}

export type FolderUse =
  | { readonly state: 'used'; readonly users: readonly [FolderUser, ...FolderUser[]] }
  | { readonly state: 'unknown'; readonly doubt: Doubt }
  | { readonly state: 'free' };

/** The start of a process and the times of files come from different clocks. */
const clockErrorMs = 50;

const versionOf = (folder: string): string => [folder, 'version-2'].join(path.sep);

/** A deleted folder has only its path. */
const isSameFolder = (one: string, other: string): boolean =>
  isSameFile(one, other) || (!fs.existsSync(one) && path.resolve(one) === path.resolve(other));

interface Observed {
  readonly pid: number;
  readonly server: ServerProcess | null;
  /** The folders that its settings name. */
  readonly named: readonly string[];
  /** Whether it may use this `version-2`, although nothing shows that. */
  mayUse(folder: string): boolean;
}

/** Returns null for a process that is neither a server nor a JVM. */
function observe(entry: ProcessEntry, openLogs: readonly OpenLog[], table: ProcessTable): Observed | null {
  const { pid } = entry;
  const server = recognize(entry, table);
  if (server === null && !isJava(entry)) return null;
  const { uid, startedMs, isPrivate } = table.detailsOf(pid);
  const isSinceStart = (file: fs.Stats | null): boolean =>
    file !== null && file.mtimeMs + clockErrorMs >= (startedMs ?? 0);
  const hasWritten = (folder: string): boolean =>
    serverFilesIn(folder).some((file) => file.uid === (uid ?? file.uid) && isSinceStart(file));
  // An embedded server shows only by its open log.
  if (server === null) return { pid, server, named: [], mayUse: (folder) => isPrivate && hasWritten(folder) };
  const settings = namedFolders(server, serverArguments(entry)!, table);
  const { dataDir = [], dataLogDir = [], changedMs = Infinity } = settings ?? {};
  const named = [...dataDir, ...dataLogDir];
  const isUnchanged = changedMs <= (startedMs ?? 0) + clockErrorMs;
  if (isUnchanged || server.kind !== 'apache')
    return { pid, server, named: isUnchanged ? named : [], mayUse: () => false };
  // The zoo.cfg was edited or is unknown, so the files must confirm it.
  const logDirs = openLogs.filter((log) => log.pid === pid).map(({ folder }) => folder);
  const isRefuted = logDirs.some((open) => !dataLogDir.some((one) => isSameFolder(versionOf(one), open)));
  const hasSnapshots = (folder: string): boolean => snapshotsAmong(folder, namesIn(folder)).length > 0;
  // After a quick restart, its predecessor's last write is within the clocks' error.
  const isLater = (file: fs.Stats | null): boolean =>
    file !== null && file.mtimeMs - clockErrorMs > (startedMs ?? 0);
  // A server writes to one log folder, and keeps its last log open.
  const hasOthersLogs = (folder: string): boolean => {
    const logs = logsAmong(folder, namesIn(folder));
    return logDirs.length > 0
      ? logs.length > 0
      : !isPrivate && logs.some((log) => isLater(attempt(() => fs.statSync(log.path))));
  };
  // The edit may name a copy, whose files are as recent as the server's own.
  const isCopy = (folder: string): boolean =>
    serverFilesIn(folder).some(
      (file) => isSinceStart(file) && file.mtimeMs + clockErrorMs < file.birthtimeMs,
    ) ||
    (logDirs.length === 0 && hasOthersLogs(folder));
  const isLocated =
    logDirs.some(hasSnapshots) ||
    (!isRefuted && dataDir.map(versionOf).some((folder) => hasWritten(folder) && !isCopy(folder)));
  const mayUse = (folder: string): boolean => !isLocated && !hasOthersLogs(folder) && hasWritten(folder);
  // A separate dataDir stays plausible if only the dataLogDir was changed.
  const plausible = logDirs.some(hasSnapshots) ? [] : dataDir.filter((one) => hasWritten(versionOf(one)));
  return { pid, server, named: isRefuted ? plausible : named, mayUse };
}

interface Scene {
  readonly processes: readonly Observed[];
  readonly openLogs: readonly OpenLog[];
  readonly hasProcessList: boolean;
}

function findingsAt(given: string, { processes, openLogs, hasProcessList }: Scene): (FolderUser | Doubt)[] {
  const folder = fs.existsSync(versionOf(given))
    ? path.join(fs.realpathSync.native(given), 'version-2')
    : given;
  const serverAt = (pid: number): ServerProcess | null =>
    processes.find((one) => one.pid === pid)?.server ?? null;
  const isThisFolder = (one: string): boolean =>
    isSameFolder(one, given) || isSameFolder(versionOf(one), folder);
  const findings: (FolderUser | Doubt)[] = [];
  const holder = lockHolder(folder);
  if (holder?.state === 'unknown') findings.push({ folder, reason: holder.doubt, about: 'lock' });
  if (holder?.state === 'running') {
    const { pid, isCommand } = holder;
    const server: ServerProcess | null =
      pid === null || isCommand ? null : (serverAt(pid) ?? { pid, kind: 'zoodeck', configFile: null });
    const named = processes.find((one) => one.pid === pid)?.named ?? [];
    if (holder.mayBeCopied && named.length > 0 && !named.some(isThisFolder))
      findings.push({
        folder,
        reason: `its lock names process ${pid}, whose dataDir is ${named[0]}`,
        about: 'lock',
      });
    else findings.push({ folder, pid, server, sign: 'lock' });
  }
  for (const { pid, folder: open } of openLogs)
    if (isSameFolder(open, folder) || isSameFolder(open, versionOf(given)))
      findings.push({ folder, pid, server: serverAt(pid), sign: 'open log' });
  for (const { pid, server, named, mayUse } of processes) {
    if (named.some(isThisFolder)) findings.push({ folder, pid, server, sign: 'settings' });
    else if (mayUse(folder)) {
      const reason =
        server === null
          ? `the Java process ${pid} may have written to it, and this user cannot inspect that process`
          : `Apache ZooKeeper (process ${pid}) may have written to it, and that server's dataDir is unknown`;
      findings.push({ folder, reason, about: pid });
    }
  }
  const reason = blindSpotOf(folder, hasProcessList);
  return reason === null ? findings : [...findings, { folder, reason, about: 'system' }];
}

/** Each folder is a dataDir, a dataLogDir or the `version-2` of one, and need not exist. */
export function folderUse(folders: readonly string[], table: ProcessTable = processTable()): FolderUse {
  const entries = table.list();
  const openLogs = table.openLogs();
  const processes = (entries ?? []).flatMap((entry) => observe(entry, openLogs, table) ?? []);
  const scene = { processes, openLogs, hasProcessList: entries !== null };
  const findings = [...new Set(folders)].flatMap((folder) => findingsAt(folder, scene));
  const [first, ...others] = findings
    .filter((finding) => 'sign' in finding)
    .filter(({ pid }, at, all) => all.findIndex((one) => one.pid === pid) === at);
  if (first !== undefined) return { state: 'used', users: [first, ...others] };
  const doubt = findings.find((finding) => 'reason' in finding);
  return doubt === undefined ? { state: 'free' } : { state: 'unknown', doubt };
}

export const usersOf = (use: FolderUse): readonly FolderUser[] => (use.state === 'used' ? use.users : []);
