import { createHash } from 'node:crypto';
import { stat, unlink } from 'node:fs/promises';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { BackupError } from '@/lib/data/backup/error';
import { folderFault, listBackups, surplusOf, type BackupOwner } from '@/lib/data/backup/folder';
import { checkBackup, makeBackup, writeBackupFile, type ToldOfSubtrees } from '@/lib/data/backup/make';
import { packed } from '@/lib/data/backup/pack';
import { backedUp } from '@/lib/data/backup/subtrees';
import { backupText, type BackupSource } from '@/lib/data/backup/write';
import { pathFault } from '@/lib/protocol/path';
import { nearest } from '@/lib/data/subtree/roots';
import type { Walked } from '@/lib/data/subtree/walk';
import { StorageError } from '@/server/storage/errors';
import { reachCluster, type ReachOptions } from './cluster-client';
import type { LineOutput } from './output';
import { counted, Progress } from './progress';

/** `zkData backup` and `zkData check-backup`: the console's scheduled backups, for cron and Kubernetes. */

export interface BackupOptions extends ReachOptions {
  readonly folder?: string;
  /** `-` for standard output. */
  readonly file?: string;
  readonly keep?: number;
  readonly name: string;
}

/** A stable id for runs with the same arguments, by which they find their earlier files. */
function markOf(server: string, { name }: BackupOptions, paths: readonly string[]): string {
  return createHash('sha256')
    .update(JSON.stringify([server, name, paths]))
    .digest('hex')
    .slice(0, 8);
}

async function dropSurplus(folder: string, mark: string, keep: number, out: LineOutput): Promise<void> {
  for (const { name } of surplusOf(await listBackups(folder, mark), keep)) {
    await unlink(path.join(folder, name));
    out.line(`removed ${path.join(folder, name)}`);
  }
}

/** Writes the backup. Returns the file's name, or null for standard output. */
async function write(
  options: BackupOptions,
  owner: BackupOwner,
  source: BackupSource,
  told: ToldOfSubtrees,
): Promise<string | null> {
  const { folder, file } = options;
  if (folder !== undefined) return path.join(folder, (await makeBackup(folder, owner, source, told)).name);
  if (file === '-') {
    await pipeline(packed(backupText(source, told)), process.stdout, { end: false });
    return null;
  }
  const [into, name] = [path.dirname(path.resolve(file!)), path.basename(file!)];
  await writeBackupFile(into, () => name, source, told);
  return file!;
}

/** Returns how many znodes were written, and how many could not be read. */
export async function runBackup(
  given: readonly string[],
  options: BackupOptions,
  out: LineOutput,
): Promise<ToldOfSubtrees> {
  const paths = given.length === 0 ? ['/'] : given;
  const { folder, file, keep, name } = options;
  if ((folder === undefined) === (file === undefined))
    throw new StorageError('Give either --folder or --file.');
  if (keep !== undefined && folder === undefined) throw new StorageError('--keep needs --folder.');
  for (const one of paths) {
    const fault = pathFault(one);
    if (fault !== null) throw new StorageError(`${one} cannot be backed up: ${fault}.`);
  }
  const cluster = reachCluster(options, true);
  const progress = new Progress();
  const told = { nodes: 0, unread: 0, masked: 0, bytes: 0 };
  const nodes = async function* (): AsyncGenerator<readonly Walked[]> {
    for await (const some of backedUp({ run: cluster.run, reads: cluster.pace }, paths, told)) {
      yield some;
      progress.show(`${counted(told.nodes, 'znode')} read`);
    }
  };
  try {
    const source = { cluster: name, root: nearest(paths), nodes: nodes() };
    const owner = { cluster: name, paths, mark: markOf(cluster.name, options, paths) };
    const written = await write(options, owner, source, told);
    progress.clear();
    if (written !== null) out.line(`${written}: ${counted(told.nodes, 'znode')}, checked`);
    if (folder !== undefined && keep !== undefined) await dropSurplus(folder, owner.mark, keep, out);
    return told;
  } finally {
    progress.clear();
    cluster.close();
  }
}

async function filesOf(place: string): Promise<string[]> {
  try {
    if (!(await stat(place)).isDirectory()) return [place];
    return (await listBackups(place, null)).map(({ name }) => path.join(place, name));
  } catch (error) {
    throw folderFault(error, place);
  }
}

export interface CheckOptions {
  readonly maxAgeHours?: number;
}

const hourMs = 3_600_000;

/** Reads backups completely. Returns the number of damaged files, plus locations without a recent backup. */
export async function runCheckBackup(
  places: readonly string[],
  { maxAgeHours }: CheckOptions,
  out: LineOutput,
): Promise<number> {
  let faults = 0;
  for (const place of places) {
    const files = await filesOf(place);
    let newest = 0;
    for (const file of files) {
      try {
        const { head, nodes, unread } = await checkBackup(file);
        const missing = unread === 0 ? '' : `, ${counted(unread, 'znode')} could not be read`;
        out.line(
          `good ${file}: ${counted(nodes, 'znode')} of ${head.cluster}:${head.root}, made ${head.at}${missing}`,
        );
        newest = Math.max(newest, Date.parse(head.at) || 0);
      } catch (error) {
        if (!(error instanceof BackupError)) throw error;
        faults += 1;
        out.line(`damaged ${file}: ${error.message}`);
      }
      out.flush();
    }
    if (files.length === 0) out.line(`${place} has no backup.`);
    const isOld = maxAgeHours !== undefined && Date.now() - newest > maxAgeHours * hourMs;
    if (isOld && files.length > 0) out.line(`${place} has no good backup of the last ${maxAgeHours} hours.`);
    if (files.length === 0 || isOld) faults += 1;
  }
  return faults;
}
