import fs from 'node:fs';
import path from 'node:path';
import { epochOf } from '@/lib/protocol/zxid';
import { syncFolderNow } from '@/lib/store/files/durable-file';
import { listSnapshots } from '@/server/storage/blocking';
import { RecoverError } from './error';

/**
 * The members' folders are written in a staging folder, and get their names when all are verified and on disk. A new
 * `--out` appears with one rename. An existing one may be a mount point, so it has the staging folder inside, and gets
 * one complete member after the other. The next build removes what a killed one left.
 */

const stagingPrefix = 'unfinished-build-';
/** Snapshots have secrets, so the folders are private. */
export const folderMode = 0o750;
/** As Apache's own files. If root has copied them, Apache then refuses to start, whereas it skips a private snapshot. */
export const fileMode = 0o644;

const statOf = (file: string) => fs.statSync(file, { bigint: true, throwIfNoEntry: false });

function ancestorsOf(file: string): string[] {
  const parent = path.dirname(file);
  return parent === file ? [file] : [file, ...ancestorsOf(parent)];
}

/** Resolves the symbolic links in the part that exists. */
function realPath(given: string): string {
  const full = path.resolve(given);
  const existing = ancestorsOf(full).find((at) => fs.lstatSync(at, { throwIfNoEntry: false }) !== undefined)!;
  return path.join(fs.realpathSync(existing), path.relative(existing, full));
}

/** Compares inodes, because bind mounts and case-insensitive names give a folder several real paths. */
function isWithin(file: string, folder: string): boolean {
  const outer = statOf(folder);
  return ancestorsOf(realPath(file))
    .map(statOf)
    .some((stat) => stat !== undefined && stat.ino === outer?.ino && stat.dev === outer.dev);
}

function isRunning(pid: number): boolean {
  try {
    return pid !== process.pid && process.kill(pid, 0);
  } catch {
    // It has ended, or another user's process has its id.
    return false;
  }
}

/** Whether a build wrote this folder, and no server has used it since. */
function isUnusedMember(folder: string): boolean {
  const inner = path.join(folder, 'version-2');
  try {
    const [snapshot] = listSnapshots(inner);
    const epoch = fs.readFileSync(path.join(inner, 'acceptedEpoch'), 'utf8');
    const isBare = fs.readdirSync(folder).length === 2 && fs.readdirSync(inner).length === 3;
    return isBare && snapshot !== undefined && epoch === String(epochOf(snapshot.zxid));
  } catch {
    return false;
  }
}

export class OutFolder {
  readonly path: string;
  readonly staging: string;
  private readonly exists: boolean;
  private readonly prefix: string;
  /** The parents that this build made, innermost first. */
  private madeParents: string[] = [];
  /** The renames that published something, newest first. */
  private readonly moves: (readonly [from: string, to: string])[] = [];

  constructor(private readonly given: string) {
    this.path = realPath(given);
    this.exists = fs.existsSync(this.path);
    this.prefix = this.exists ? stagingPrefix : `.${path.basename(this.path)}.${stagingPrefix}`;
    this.staging = path.join(this.exists ? this.path : path.dirname(this.path), this.prefix + process.pid);
  }

  private refuse(reason: string): never {
    throw new RecoverError('out', `--out ${this.given} ${reason}`);
  }

  /** Returns what killed builds left, in the order of removal. Throws if the folder has anything else. */
  private leftovers(): string[] {
    const home = path.dirname(this.staging);
    if (this.exists && !fs.statSync(home).isDirectory()) this.refuse('is not a folder.');
    const names = fs.existsSync(home) ? fs.readdirSync(home) : [];
    const pidOf = (name: string): string => name.slice(this.prefix.length);
    const stagings = names.filter((name) => name.startsWith(this.prefix) && /^[1-9]\d*$/.test(pidOf(name)));
    const active = stagings.find((name) => isRunning(Number(pidOf(name))));
    if (active !== undefined)
      this.refuse(
        `is being written by process ${pidOf(active)}. If that is not a build, remove ${path.join(home, active)}.`,
      );
    const others = this.exists
      ? names.filter((name) => name !== 'lost+found' && !stagings.includes(name))
      : [];
    const foreign = others.find((name) => stagings.length === 0 || !isUnusedMember(path.join(home, name)));
    if (foreign !== undefined)
      this.refuse(`is not empty: it contains "${foreign}". Name a new or an empty folder.`);
    return [...others, ...stagings].map((name) => path.join(home, name));
  }

  /** `sources` are the files and folders that must stay as they are. */
  check(sources: readonly string[]): void {
    const leftovers = this.leftovers();
    const touched = sources.find(
      (source) => isWithin(this.path, source) || leftovers.some((folder) => isWithin(source, folder)),
    );
    if (touched !== undefined)
      this.refuse(`overlaps the source ${touched}, which is never changed. Name a folder outside of it.`);
  }

  begin(): void {
    const leftovers = this.leftovers();
    this.madeParents = ancestorsOf(path.dirname(this.staging)).filter((folder) => !fs.existsSync(folder));
    fs.mkdirSync(path.dirname(this.staging), { recursive: true });
    fs.mkdirSync(this.staging, { recursive: true, mode: folderMode });
    // A member that is half removed must not keep its name.
    for (const [index, folder] of leftovers.entries())
      if (folder !== this.staging)
        fs.renameSync(folder, path.join(this.staging, `old-${process.hrtime.bigint()}-${index}`));
    for (const name of fs.readdirSync(this.staging))
      fs.rmSync(path.join(this.staging, name), { recursive: true });
  }

  private move(from: string, to: string): void {
    fs.renameSync(from, to);
    this.moves.unshift([from, to]);
  }

  /** Everything in the members' folders must be on disk. */
  publish(names: readonly string[]): void {
    for (const folder of [this.staging, path.dirname(this.staging)]) syncFolderNow(folder);
    if (this.exists) {
      for (const name of names) this.move(path.join(this.staging, name), path.join(this.path, name));
      syncFolderNow(this.path);
      fs.rmdirSync(this.staging);
    } else this.move(this.staging, this.path);
    for (const folder of [this.staging, ...this.madeParents]) syncFolderNow(path.dirname(folder));
  }

  /** Removes what this build wrote. It ignores errors, because the one that caused it matters more. */
  discard(): void {
    try {
      for (const [from, to] of this.moves) {
        fs.mkdirSync(path.dirname(from), { recursive: true });
        fs.renameSync(to, from);
      }
      // After a signal, other threads may still create files.
      fs.rmSync(this.staging, { recursive: true, force: true, maxRetries: 3 });
      for (const folder of this.madeParents) if (fs.existsSync(folder)) fs.rmdirSync(folder);
    } catch {
      // The next build removes the rest.
    }
  }
}
