import { createHash } from 'node:crypto';
import { stat, unlink } from 'node:fs/promises';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { hourMs } from '@/lib/base/duration';
import { BackupError } from '@/lib/data/backup/error';
import { toFolderError, listBackups, surplusBackupsOf, type BackupOwner } from '@/lib/data/backup/folder';
import { checkBackup, makeBackup, writeBackupFile, type SubtreeBackupProgress } from '@/lib/data/backup/make';
import { gzipText } from '@/lib/data/backup/pack';
import { walkForBackup } from '@/lib/data/backup/subtrees';
import { backupText, type BackupSource } from '@/lib/data/backup/write';
import { pathError } from '@/lib/protocol/path';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { membersSource } from '@/lib/data/subtree/source';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { StorageError } from '@/server/storage/errors';
import { openClusterClient, type ClusterClientOptions } from './cluster-client';
import type { LineOutput } from './output';
import { counted, Progress } from './progress';

/** `zkData backup` and `zkData check-backup`: the console's scheduled backups, for cron and Kubernetes. */

export interface BackupOptions extends ClusterClientOptions {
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
  for (const { name } of surplusBackupsOf(await listBackups(folder, mark), keep)) {
    await unlink(path.join(folder, name));
    out.line(`removed ${path.join(folder, name)}`);
  }
}

/** Writes the backup. Returns the file's name, or null for standard output. */
async function write(
  options: BackupOptions,
  owner: BackupOwner,
  source: BackupSource,
  totals: SubtreeBackupProgress,
): Promise<string | null> {
  const { folder, file } = options;
  if (folder !== undefined) return path.join(folder, (await makeBackup(folder, owner, source, totals)).name);
  if (file === '-') {
    await pipeline(gzipText(backupText(source, totals)), process.stdout, { end: false });
    return null;
  }
  const [into, name] = [path.dirname(path.resolve(file!)), path.basename(file!)];
  await writeBackupFile(into, () => name, source, totals);
  return file!;
}

/** Returns how many znodes were written, and how many could not be read. */
export async function runBackup(
  given: readonly string[],
  options: BackupOptions,
  out: LineOutput,
): Promise<SubtreeBackupProgress> {
  const paths = given.length === 0 ? ['/'] : given;
  const { folder, file, keep, name } = options;
  if ((folder === undefined) === (file === undefined))
    throw new StorageError('Specify either --folder or --file.');
  if (keep !== undefined && folder === undefined) throw new StorageError('--keep needs --folder.');
  for (const one of paths) {
    const fault = pathError(one);
    if (fault !== null) throw new StorageError(`${one} cannot be backed up: ${fault}.`);
  }
  const cluster = openClusterClient(options, true);
  const tree = membersSource({ run: cluster.run, reads: cluster.pace });
  const progress = new Progress();
  const totals = { nodes: 0, unread: 0, masked: 0, bytes: 0 };
  const nodes = async function* (): AsyncGenerator<readonly WalkedZnode[]> {
    await cluster.tryMultiRead();
    for await (const batch of walkForBackup(tree, paths, totals)) {
      yield batch;
      progress.show(`${counted(totals.nodes, 'znode')} read`);
    }
  };
  try {
    const source = { cluster: name, root: commonAncestorOf(paths), nodes: nodes() };
    const owner = { cluster: name, paths, mark: markOf(cluster.name, options, paths) };
    const written = await write(options, owner, source, totals);
    progress.clear();
    if (written !== null) out.line(`${written}: ${counted(totals.nodes, 'znode')}, checked`);
    if (folder !== undefined && keep !== undefined) await dropSurplus(folder, owner.mark, keep, out);
    return totals;
  } finally {
    progress.clear();
    cluster.close();
  }
}

async function filesOf(location: string): Promise<string[]> {
  try {
    if (!(await stat(location)).isDirectory()) return [location];
    return (await listBackups(location, null)).map(({ name }) => path.join(location, name));
  } catch (error) {
    throw toFolderError(error, location);
  }
}

export interface CheckOptions {
  readonly maxAgeHours?: number;
}

/** Reads backups completely. Returns the number of damaged files, plus locations without a recent backup. */
export async function runCheckBackup(
  locations: readonly string[],
  { maxAgeHours }: CheckOptions,
  out: LineOutput,
): Promise<number> {
  let faults = 0;
  for (const location of locations) {
    const files = await filesOf(location);
    let newest = 0;
    for (const file of files) {
      try {
        const { head, nodes, unread } = await checkBackup(file);
        const missing = unread === 0 ? '' : `, ${counted(unread, 'znode')} could not be read`;
        const consistent = head.zxid === undefined ? '' : `, consistent at ${head.zxid}`;
        out.line(
          `good ${file}: ${counted(nodes, 'znode')} of ${head.cluster}:${head.root}, made ${head.at}${consistent}${missing}`,
        );
        newest = Math.max(newest, Date.parse(head.at) || 0);
      } catch (error) {
        if (!(error instanceof BackupError)) throw error;
        faults += 1;
        out.line(`damaged ${file}: ${error.message}`);
      }
      out.flush();
    }
    if (files.length === 0) out.line(`${location} has no backup.`);
    const isOld = maxAgeHours !== undefined && Date.now() - newest > maxAgeHours * hourMs;
    if (isOld && files.length > 0)
      out.line(`${location} has no good backup of the last ${maxAgeHours} hours.`);
    if (files.length === 0 || isOld) faults += 1;
  }
  return faults;
}
