import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { shellLine } from '@/lib/base/shell-line';
import { snapshotFileName, type Folders } from '@/server/storage/files';
import { counted } from '../data/progress';
import { servers } from './inspect-report';
import type { Findings } from './inspect-volume';

/** Checks that the server's user can use its files. It reads the modes, because root could open any file. */

const read = fs.constants.R_OK;
const write = fs.constants.W_OK;
const enter = fs.constants.X_OK;
const listedMax = 3;

function statOf(file: string): fs.Stats | null {
  try {
    return fs.statSync(file);
  } catch {
    // It is missing, or its folder is reported.
    return null;
  }
}

class ServerUser {
  private groups: number[] | null = null;

  constructor(
    readonly uid: number,
    /** The folder that this user owns. */
    readonly folder: string,
    private readonly gid: number,
  ) {}

  /** A container's user is unknown to the host. `chown USER` leaves root's group on a folder, so that one proves nothing. */
  private isIn(gid: number): boolean {
    this.groups ??= [
      ...(spawnSync('id', ['-G', String(this.uid)], { encoding: 'utf8' }).stdout?.match(/\d+/g) ?? []).map(
        Number,
      ),
      ...(this.gid === 0 ? [] : [this.gid]),
    ];
    return this.groups.includes(gid);
  }

  can(file: string, needs: number): boolean {
    const stat = statOf(file);
    if (stat === null) return true;
    if (process.geteuid?.() === this.uid) return canOwnUser(file, needs);
    const shift = stat.uid === this.uid ? 6 : this.isIn(stat.gid) ? 3 : 0;
    return ((stat.mode >> shift) & needs) === needs;
  }
}

/** This also follows ACLs. A read-only mount is not a fault of the files. */
function canOwnUser(file: string, needs: number): boolean {
  try {
    fs.accessSync(file, needs);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'EACCES';
  }
}

/** Volumes often belong to root, and only the folders in them to the server. Returns null if root owns everything. */
function serverUserOf({ snapDir, logDir }: Folders): ServerUser | null {
  const folders = [snapDir, logDir].flatMap((folder) =>
    path.basename(folder) === 'version-2' ? [path.dirname(folder), folder] : [],
  );
  for (const folder of folders) {
    const stat = statOf(folder);
    if (stat !== null && stat.uid !== 0) return new ServerUser(stat.uid, folder, stat.gid);
  }
  return null;
}

/** The command that gives new files to the server's user, because root may run the repairs. */
export function ownerCommands(folders: Folders, files: readonly string[]): string[] {
  const uid = serverUserOf(folders)?.uid;
  return uid === undefined || uid === process.geteuid?.()
    ? []
    : [shellLine(['chown', String(uid), ...files])];
}

function listed(folder: string): string[] {
  try {
    return fs.readdirSync(folder).map((name) => path.join(folder, name));
  } catch {
    return [];
  }
}

const isLog = (file: string): boolean => /^log\.[0-9a-f]+$/.test(path.basename(file));

/** A server truncates logs for a leader, and overwrites the .tmp files. Apache writes the snapshot of `lastZxid` again when it starts. */
function needsIn(folder: string, lastZxid: bigint): [string, number][] {
  const files = listed(folder).filter((file) =>
    /^(log\.|snapshot\.|\w+Epoch(\.tmp)?$)/.test(path.basename(file)),
  );
  const isWritten = (file: string): boolean =>
    isLog(file) || file.endsWith('.tmp') || path.basename(file) === snapshotFileName(lastZxid, 'none');
  return [
    [folder, read | write | enter],
    ...files.map((file): [string, number] => [file, isWritten(file) ? read | write : read]),
  ];
}

function describe(user: ServerUser, file: string): string {
  const stat = statOf(file)!;
  const isReadable = user.can(file, stat.isDirectory() ? read | enter : read);
  const mode = (stat.mode & 0o777).toString(8).padStart(4, '0');
  return `${isReadable ? 'write' : 'read'} ${file} (owner ${stat.uid}, group ${stat.gid}, mode ${mode})`;
}

function ancestorsOf(file: string): string[] {
  const parent = path.dirname(file);
  return parent === file ? [] : [parent, ...ancestorsOf(parent)];
}

/** `incoming` are files that a later repair brings into the folders. */
export function accessFindings(folders: Folders, lastZxid = 0n, incoming: readonly string[] = []): Findings {
  const user = serverUserOf(folders);
  if (user === null) return { faults: [], notes: [] };
  const inner = [...new Set([folders.snapDir, folders.logDir])].filter(
    (one) => path.basename(one) === 'version-2',
  );
  const tops = [...new Set(inner.map((folder) => path.dirname(folder)))];
  const denied = (needs: readonly (readonly [string, number])[]): string[] =>
    needs.filter(([file, bits]) => !user.can(file, bits)).map(([file]) => file);
  const single = denied([
    ...tops.map(
      (top) => [top, statOf(path.join(top, 'version-2')) === null ? write | enter : enter] as const,
    ),
    [path.join(path.dirname(folders.snapDir), 'myid'), read],
    ...incoming.map((file) => [file, read | write] as const),
    ...[...new Set(incoming.map((file) => path.dirname(file)))].map((one) => [one, read | enter] as const),
  ]);
  const within = inner.map((folder) => [folder, denied(needsIn(folder, lastZxid))] as const);
  const closed = denied([...new Set(tops.flatMap(ancestorsOf))].map((folder) => [folder, enter]));
  const who = `The server's user (${user.uid}, the owner of ${user.folder})`;
  const notes = closed
    .slice(0, 1)
    .map(
      (folder) =>
        `${who} cannot enter ${folder}. The server does not start, unless it has these folders under another path, as in a container.`,
    );
  const all = [...new Set([...single, ...within.flatMap(([, files]) => files)])];
  if (all.length === 0) return { faults: [], notes };
  const give = (options: readonly string[], mode: string, files: readonly string[]): string[] => {
    const real = files.map((file) => fs.realpathSync(file));
    const commands = [
      ['chown', ...options, String(user.uid), ...real],
      ['chmod', ...options, mode, ...real],
    ];
    return files.length === 0 ? [] : [commands.map(shellLine).join(' && ')];
  };
  const starts = all.every((file) => isLog(file) && user.can(file, read));
  const effect = starts
    ? 'A server starts, but fails when it must truncate a log.'
    : 'A server may fail to start. Apache skips a snapshot that it cannot read, and may start with an empty tree.';
  const others = all.length > listedMax ? `, and ${counted(all.length - listedMax, 'more file')}` : '';
  const message = `${who} cannot ${all
    .slice(0, listedMax)
    .map((file) => describe(user, file))
    .join(', ')}${others}. ${effect}`;
  const commands = [
    ...give([], 'u+rwX', single),
    ...give(
      ['-R'],
      'u+rwX',
      within.flatMap(([folder, files]) => (files.length > 0 ? folder : [])),
    ),
  ];
  const text = `As root, give the files to the server's user. If that is not the user ${user.uid}, use its name instead.`;
  return {
    faults: [{ kind: 'access', message, startsOn: starts ? servers : [], repair: { text, commands } }],
    notes,
  };
}

/** Returns a sentence if the error is that inspect itself may not read a file. */
export function deniedIn(error: unknown): string | null {
  if (!(error instanceof Error)) return null;
  const { code, path: file = 'a file' } = error as NodeJS.ErrnoException;
  if (code !== 'EACCES') return deniedIn(error.cause);
  return `This command may not read ${file}. Run it as root, or as a user who may.`;
}
