import { existsSync } from 'node:fs';
import path from 'node:path';
import { joinHalves } from '@/lib/base/ints';
import { spanFileName } from '@/lib/data/history/spans';
import { statPersisted } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { epochOf } from '@/lib/protocol/zxid';
import type { DataFile } from '@/server/storage/files';
import { loadFirstReadable } from '@/server/storage/loader';
import { readSnapshot } from '@/server/storage/snapshot-reader';
import { specialPaths } from '@/server/tree/data-tree';
import { touchedBy } from '@/server/tree/touched';
import type { Txn } from '@/server/tree/txn';
import {
  comparedMax,
  provenWithin,
  tracePath,
  uncertainEnd,
  type EpochEvidence,
  type LaterStat,
  type LaterTree,
  type LoggedChange,
  type LoggedEntry,
} from './epoch-end';
import { epochIn } from './epoch-file';
import { withCompression } from './find';
import { readLogs } from './logs';
import type { LogEnding, ServerFiles } from './source';

/** Collects from a member's files the evidence that `uncertainEnd` needs. */

/** Entries with proof are forgotten when there are this many. */
const entriesMax = 20_000;

type Evidence = Pick<EpochEvidence, 'entries' | 'next'>;

function changesOf(txn: Txn): LoggedChange[] {
  const { type, version } = txn;
  // Before 3.6, the end of a session does not list its ephemerals.
  const isUnlisted = type === ops.closeSession.code && txn.paths === null;
  if (isUnlisted || type === ops.reconfig.code) return [{ path: '/', kind: 'other', version }];
  if (txn.txns.some((part) => part.type === ops.error.code)) return [];
  return [...touchedBy(txn, [])].map(([znode, kind]) => ({
    path: znode,
    kind: kind === 'sessionEnd' ? 'delete' : kind,
    version,
  }));
}

function roleOf(txn: Txn): LoggedEntry['role'] {
  if (txn.type === ops.createSession.code) return 'open';
  if (txn.type === ops.closeSession.code) return txn.cxid > 0 ? 'request' : 'server';
  const mayBeEphemeral = ({ ephemeral, type }: Txn): boolean => ephemeral || type === ops.error.code;
  return mayBeEphemeral(txn) || txn.txns.some(mayBeEphemeral) ? 'upgrade' : 'request';
}

/** Visits the end of each epoch, from the one after `from` to the one that has `to`. */
function readEpochs(files: ServerFiles, from: bigint, to: bigint, visit: (epoch: Evidence) => void): void {
  let entries: LoggedEntry[] = [];
  let trimsAt = entriesMax;
  let lastDigest: bigint | null = null;
  readLogs(files.logs, from, (txn) => {
    const { zxid, timeMs, clientId: session } = txn;
    const changes = changesOf(txn);
    const digest = txn.hasDigest ? joinHalves(txn.digestHigh, txn.digestLow) : null;
    if (entries.length > 0 && epochOf(entries[0]!.zxid) !== epochOf(zxid)) {
      const isComparable = changes.length === 0 && digest !== null && lastDigest !== null;
      visit({ entries, next: { zxid, hasSameTree: isComparable ? digest === lastDigest : null } });
      entries = [];
    }
    if (epochOf(zxid) > epochOf(to)) return false;
    lastDigest = digest;
    entries.push({ zxid, timeMs, session, role: roleOf(txn), changes });
    if (entries.length < trimsAt) return true;
    // A later snapshot may turn out to have the epoch's last zxid, which proves nothing.
    const snapshots = files.snapshots.map((file) => file.zxid).filter((name) => name < zxid);
    const known = epochOf(zxid) === 0 ? zxid : provenWithin({ entries, snapshots });
    const count = entries.findLastIndex((entry) => entry.zxid <= known) + 1;
    entries = known > to && zxid > to ? [] : entries.slice(Math.max(count - comparedMax, 0));
    trimsAt = entries.length * 2 + entriesMax;
    return entries.length > 0;
  });
  if (entries.length > 0) visit({ entries, next: null });
}

/** Keeps only the Stats that the entries may have changed, so that memory does not hold a second tree. */
async function readLater(file: DataFile, entries: readonly LoggedEntry[]): Promise<LaterTree> {
  const epoch = epochOf(entries[0]!.zxid);
  const wanted = new Set(entries.flatMap(({ changes }) => changes.map(tracePath)));
  const stats = new Map<string, LaterStat>();
  let newestZxid = 0n;
  let olderZnodes = 0;
  await readSnapshot(withCompression(file), {
    session() {},
    acl() {},
    node(znode, reader) {
      reader.buffer();
      reader.long();
      const stat = statPersisted.read(reader);
      // Members write it without a transaction.
      if (znode === specialPaths.config) return;
      if (wanted.has(znode || '/')) stats.set(znode || '/', stat);
      if (stat.czxid > 0n && epochOf(stat.czxid) <= epoch) olderZnodes += 1;
      for (const zxid of [stat.czxid, stat.mzxid, stat.pzxid])
        if (zxid > newestZxid && epochOf(zxid) <= epoch) newestZxid = zxid;
    },
    digest() {},
    finish() {},
  });
  return { epoch: epochOf(file.zxid), olderZnodes, newestZxid, statOf: (znode) => stats.get(znode) };
}

function isSuperseded({ kind, snapshots }: ServerFiles, last: bigint): boolean {
  if (kind !== 'folder' || snapshots.length === 0) return false;
  const read = (name: string): number => epochIn(path.join(path.dirname(snapshots[0]!.path), name));
  return read('currentEpoch') === epochOf(last) && read('acceptedEpoch') > epochOf(last);
}

/** Returns the uncertain ends that can affect a state that is loaded at `from` and replayed up to `to`. */
export async function findUncertainEnds(files: ServerFiles, from: bigint, to: bigint): Promise<LogEnding[]> {
  const [log] = files.logs;
  // A recorder is an observer, and so gets only committed transactions.
  if (log === undefined || existsSync(path.join(path.dirname(log.path), spanFileName))) return [];
  const snapshots = files.snapshots.map(({ zxid }) => zxid);
  const open: EpochEvidence[] = [];
  // The snapshot at `from` may itself have the whole end of an epoch.
  readEpochs(files, snapshots.findLast((zxid) => zxid < from) ?? 0n, to, (epoch) => {
    const last = epoch.entries.at(-1)!.zxid;
    const evidence = { ...epoch, snapshots, isSuperseded: isSuperseded(files, last), later: null };
    if (last >= from && uncertainEnd(evidence) !== null) open.push(evidence);
  });
  const ends: LogEnding[] = [];
  for (const evidence of open) {
    const { entries } = evidence;
    const { zxid: last, timeMs: toMs } = entries.at(-1)!;
    const found = await loadFirstReadable(
      files.snapshots.filter(({ zxid }) => epochOf(zxid) > epochOf(last)),
      async (file) => ({ file: path.basename(file.path), tree: await readLater(file, entries) }),
      () => {},
    );
    const end = uncertainEnd({ ...evidence, later: found?.tree ?? null });
    if (end !== null) ends.push({ ...end, toMs, laterFile: found?.file });
  }
  return ends;
}
