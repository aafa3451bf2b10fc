import { createHash } from 'node:crypto';
import path from 'node:path';
import { onInterrupt } from '@/lib/command/interrupt';
import { OutputFile } from '@/lib/command/output-file';
import { exclusionFaultOf, exclusionFaultText } from '@/lib/api/backup-exclusions';
import { roundTrip } from '@/lib/client/presence';
import type { BackupOwner } from '@/lib/data/backup/folder';
import {
  backupFileMode,
  checkWritten,
  incompleteCountOf,
  makeBackup,
  packedBackup,
  type SubtreeBackupProgress,
} from '@/lib/data/backup/make';
import { readQuotas } from '@/lib/data/backup/quotas';
import { walkForBackup } from '@/lib/data/backup/subtrees';
import { missingIn, type BackupSource } from '@/lib/data/backup/write';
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
import type { LineOutput } from '@/lib/command/output';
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

/** Returns the file's name, and its gaps. These are null for a stream, which cannot be read back. */
async function write(
  into: OutputFile | string,
  owner: BackupOwner,
  source: BackupSource,
  totals: SubtreeBackupProgress,
): Promise<{ readonly name: string; readonly gaps: readonly string[] | null }> {
  if (typeof into === 'string') {
    const { name, gaps } = await makeBackup(path.resolve(into), owner, source, totals, onInterrupt);
    return { name: path.join(into, name), gaps };
  }
  const read = await into.write(packedBackup(source, totals), (draft) => checkWritten(draft, totals));
  return { name: into.name, gaps: read?.gaps ?? null };
}

/** Returns how many znodes were written, and how many could not be read. */
export async function runBackup(
  given: readonly string[],
  options: BackupOptions,
  usual: LineOutput,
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
  const into = folder ?? new OutputFile(file!, { mode: backupFileMode });
  const out = typeof into === 'string' ? usual : into.messages(usual);
  using cluster = openClusterClient(options, true);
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
    const { name: written, gaps } = await write(into, owner, source, totals);
    progress.clear();
    // cron mails whatever a job prints.
    if (file !== '-')
      out.line(
        `${written}: ${counted(totals.nodes, 'znode')}, ${gaps === null ? 'not read back' : 'checked'}`,
      );
    if (gaps !== null && gaps.length > 0)
      out.line(`It is incomplete${gapsText(gaps, incompleteCountOf(totals))}.`);
    for (const line of missingLines(missingIn(source))) out.line(line);
    out.flush();
    if (folder !== undefined && keep !== undefined) await dropSurplus(folder, owner.mark, keep, out);
    return totals;
  } finally {
    progress.clear();
  }
}
