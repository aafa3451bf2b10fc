import { createHash } from 'node:crypto';
import path from 'node:path';
import { exclusionFaultOf, exclusionFaultText } from '@/lib/api/backup-exclusions';
import { roundTrip } from '@/lib/client/presence';
import type { BackupOwner } from '@/lib/data/backup/folder';
import {
  incompleteCountOf,
  makeBackup,
  writeBackupFile,
  type MadeBackup,
  type SubtreeBackupProgress,
} from '@/lib/data/backup/make';
import { gzipText } from '@/lib/data/backup/pack';
import { readQuotas } from '@/lib/data/backup/quotas';
import { walkForBackup } from '@/lib/data/backup/subtrees';
import { backupText, missingIn, type BackupSource } from '@/lib/data/backup/write';
import { pathError } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { readFingerprints } from '@/lib/data/backup/anchors';
import { commonAncestorOf } from '@/lib/data/subtree/roots';
import { membersSource } from '@/lib/data/subtree/source';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { StorageError } from '@/server/storage/errors';
import { dropSurplus } from './backup-retention';
import { gapsText, missingLines } from './backup-text';
import { openClusterClient, type ClusterClientOptions } from './cluster-client';
import { out as standardOutput, type LineOutput } from '@/lib/command/output';
import { counted, Progress } from './progress';
import { withQuotaClient } from './quota-client';

/** `zkData backup`: the console's scheduled backups, for cron and Kubernetes. */

export interface BackupOptions extends ClusterClientOptions {
  readonly folder?: string;
  /** `-` for standard output. */
  readonly file?: string;
  readonly keep?: number;
  readonly exclude?: readonly string[];
  readonly name: string;
}

/** A stable id for runs of the same server, name and paths, by which they find their earlier files. */
function markOf(server: string, { name }: BackupOptions, paths: readonly string[]): string {
  return createHash('sha256')
    .update(JSON.stringify([server, name, paths]))
    .digest('hex')
    .slice(0, 8);
}

/** Writes the backup. Returns the file's name and its gaps, or null for standard output. */
async function write(
  options: BackupOptions,
  owner: BackupOwner,
  source: BackupSource,
  totals: SubtreeBackupProgress,
): Promise<Pick<MadeBackup, 'name' | 'gaps'> | null> {
  const { folder, file } = options;
  if (folder !== undefined) {
    const { name, gaps } = await makeBackup(folder, owner, source, totals);
    return { name: path.join(folder, name), gaps };
  }
  if (file === '-') {
    for await (const chunk of gzipText(backupText(source, totals))) await standardOutput.deliver(chunk);
    return null;
  }
  const into = path.dirname(path.resolve(file!));
  const name = path.basename(file!);
  return { ...(await writeBackupFile(into, () => name, source, totals)), name: file! };
}

/** Returns how many znodes were written, and how many could not be read. */
export async function runBackup(
  given: readonly string[],
  options: BackupOptions,
  out: LineOutput,
): Promise<SubtreeBackupProgress> {
  const paths = given.length === 0 ? ['/'] : given;
  const { folder, file, keep, name, exclude } = options;
  if ((folder === undefined) === (file === undefined))
    throw new StorageError('Specify either --folder or --file.');
  if (keep !== undefined && folder === undefined) throw new StorageError('--keep needs --folder.');
  for (const one of paths) {
    const fault = pathError(one);
    if (fault !== null) throw new StorageError(`${one} cannot be backed up: ${fault}.`);
  }
  const exclusion = exclusionFaultOf(paths, exclude);
  if (exclusion !== null) throw new StorageError(`${exclusionFaultText(exclusion)}.`);
  const cluster = openClusterClient(options, true);
  const { tree } = cluster;
  const progress = new Progress();
  const totals = { nodes: 0, unread: 0, masked: 0, bytes: 0 };
  const nodes = async function* (): AsyncGenerator<readonly WalkedZnode[]> {
    for await (const batch of walkForBackup(tree, { paths, exclude }, totals)) {
      yield batch;
      progress.show(`${counted(totals.nodes, 'znode')} read`);
    }
  };
  try {
    await cluster.tryMultiRead();
    const root = commonAncestorOf(paths);
    const quotas = await withQuotaClient(cluster, options, true, ({ run, pace, chroot }) =>
      readQuotas(membersSource({ run, reads: pace }), root, chroot),
    );
    const startZxid = formatZxid(await cluster.run(roundTrip));
    const source = {
      cluster: name,
      root,
      paths,
      exclude,
      startZxid,
      fingerprints: await readFingerprints(tree, root, cluster.members),
      hasKinds: false,
      quotas,
      nodes: nodes(),
    };
    const owner = { cluster: name, paths, mark: markOf(cluster.name, options, paths) };
    const written = await write(options, owner, source, totals);
    progress.clear();
    if (written !== null) {
      out.line(`${written.name}: ${counted(totals.nodes, 'znode')}, checked`);
      if (written.gaps.length > 0)
        out.line(`It is incomplete${gapsText(written.gaps, incompleteCountOf(totals))}.`);
      for (const line of missingLines(missingIn(source))) out.line(line);
    }
    out.flush();
    if (folder !== undefined && keep !== undefined) await dropSurplus(folder, owner.mark, keep, out);
    return totals;
  } finally {
    progress.clear();
    cluster.close();
  }
}
