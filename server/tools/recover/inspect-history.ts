import { JuteError } from '@/lib/jute/error';
import { ops } from '@/lib/protocol/ops';
import { epochOf, formatZxid, zxidCounter } from '@/lib/protocol/zxid';
import { latest, type Survey } from '@/server/recover/survey';
import { searchLog } from '@/server/source/log-search';
import { findUncertainEnds } from '@/server/source/uncertain-ends';
import { statOf } from '@/server/storage/blocking';
import type { DataFile } from '@/server/storage/files';
import type { DataTree } from '@/server/tree/data-tree';
import { isCreateType, readTxn, type Txn } from '@/server/tree/txn';
import type { EpochEnd, HistoryFacts } from './history-facts';
import { unreachableWrites } from './inspect-unreachable';
import { isWitnessPath, treeStamps, witnessesOf } from './inspect-witnesses';

/** Reads where a folder's epochs end, and what it changed last. */

const epochsMax = 8;
const recentMax = 16;
/** The logs of an idle ensemble may have nothing but sessions. */
const searchBytesMax = 256 << 20;

interface Run {
  readonly from: bigint;
  to: bigint;
}

const isDelete = ({ type }: Txn): boolean => type === ops.delete.code || type === ops.deleteContainer.code;

const isChange = (part: Txn): boolean =>
  isCreateType(part.type)
    ? !part.ephemeral
    : isDelete(part) || part.type === ops.setData.code || part.type === ops.setACL.code;

class LogScan {
  /** Consecutive zxids. */
  readonly runs: Run[] = [];
  readonly deleted: { readonly path: string; readonly zxid: bigint }[] = [];
  /** A Stat has no zxid for these. */
  readonly aclChanges: string[] = [];
  lastChange = 0n;

  constructor(log: DataFile, lastZxid: bigint) {
    searchLog(log.path, 0, (payload, zxid) => {
      const run = this.runs.at(-1);
      if (zxid > lastZxid) return;
      if (run?.to === zxid - 1n) run.to = zxid;
      else this.runs.push({ from: zxid, to: zxid });
      try {
        this.visit(readTxn(payload));
      } catch (error) {
        if (!(error instanceof JuteError)) throw error;
        this.lastChange = zxid;
      }
    });
  }

  private visit(txn: Txn): void {
    const { type, zxid } = txn;
    const parts = type === ops.multi.code ? txn.txns : [txn];
    const isDone = parts.every((part) => part.type !== ops.error.code);
    if (isDone && parts.some(isChange)) this.lastChange = zxid;
    for (const { path } of isDone ? parts.filter(isDelete) : [])
      if (this.deleted.push({ path, zxid }) > recentMax) this.deleted.shift();
    if (type === ops.setACL.code && this.aclChanges.push(txn.path) > recentMax) this.aclChanges.shift();
  }
}

/** Reads the newest logs until one has a change, and each log in which a recent epoch ends. */
function scanLogs(logs: readonly DataFile[], lastZxid: bigint): { scans: LogScan[]; runs: Run[] } {
  const scans: LogScan[] = [];
  const runs: Run[] = [];
  let bytes = 0;
  let epochs = 0;
  let nextEpoch = Infinity;
  for (const log of logs.filter(({ zxid }) => zxid <= lastZxid).reverse()) {
    const endsEpoch = epochOf(log.zxid) < nextEpoch;
    nextEpoch = epochOf(log.zxid);
    if (endsEpoch && (epochs += 1) > epochsMax) break;
    const needsChange = bytes < searchBytesMax && scans.every(({ lastChange }) => lastChange === 0n);
    if (endsEpoch || needsChange) {
      bytes += statOf(log.path).size;
      scans.unshift(new LogScan(log, lastZxid));
      runs.push(...scans[0]!.runs);
    } else runs.push({ from: log.zxid, to: log.zxid });
  }
  return { scans, runs };
}

/** A snapshot between two epochs may have come from a leader, and may hide transactions that no log has. */
function epochEndsOf(runs: readonly Run[], snapshots: readonly bigint[], stamps: bigint[]): EpochEnd[] {
  const logged = runs.map(({ to }) => to);
  const known = [...logged, ...snapshots];
  const epochs = [...new Set(known.map(epochOf))].sort((a, b) => a - b).slice(-epochsMax);
  return epochs.map((epoch, at) => {
    const zxid = latest(known.filter((one) => epochOf(one) === epoch));
    const next = runs.find(({ from }) => epochOf(from) === epochs[at + 1] && zxidCounter(from) === 1n);
    // Old logs may have been removed later. But such a Stat may also be from a fuzzy snapshot, so it proves nothing.
    const hasLater = stamps.some((one) => one > zxid && epochOf(one) < (epochs[at + 1] ?? 0));
    const isContinued = next !== undefined && !snapshots.some((one) => one > zxid && one < next.from);
    const isFinal = at === epochs.length - 1 || isContinued;
    return { zxid: formatZxid(zxid), isFinal, lacksLog: !logged.includes(zxid) && !hasLater };
  });
}

/**
 * The logs must have every transaction after the newest snapshot. A Stat from beyond the logged end of its epoch shows that the
 * member lost a log and went on. As a leader, it would never send that change to its followers.
 */
function hasUnloggedStamp(stamps: readonly bigint[], ends: readonly EpochEnd[], snapshot: bigint): boolean {
  return stamps.some((stamp) => {
    const end = ends.findLast(({ zxid }) => epochOf(BigInt(zxid)) <= epochOf(stamp));
    return stamp > snapshot && end?.isFinal === true && stamp > BigInt(end.zxid);
  });
}

export async function historyOf(
  { files, endZxid }: Survey,
  tree: DataTree,
  lastZxid: bigint,
): Promise<HistoryFacts> {
  const { scans, runs } = scanLogs(files.logs, lastZxid);
  const isUnlogged = (zxid: bigint): boolean =>
    zxidCounter(zxid) !== 0n && !runs.some(({ from, to }) => from <= zxid && zxid <= to);
  const snapshots = files.snapshots.map(({ zxid }) => zxid).filter((zxid) => zxid <= lastZxid);
  const { byEpoch, lastWrite, lastChildChange, changed } = treeStamps(tree);
  const deleted = scans
    .flatMap((scan) => scan.deleted)
    .filter(({ path }) => isWitnessPath(path))
    .slice(-recentMax);
  const lastChange = latest([
    ...scans.map((scan) => scan.lastChange),
    ...[lastWrite, ...[lastChildChange, ...snapshots].filter(isUnlogged)].map((zxid) =>
      zxid > lastZxid ? lastZxid : zxid,
    ),
  ]);
  const ends = await findUncertainEnds(files, lastZxid, lastZxid);
  const unproven = ends.find(({ from }) => epochOf(from) === epochOf(lastZxid))?.from;
  const epochEnds = epochEndsOf(
    runs,
    snapshots,
    byEpoch.filter((zxid) => zxid <= lastZxid),
  );
  return {
    epochEnds,
    lastChangeZxid: formatZxid(lastChange),
    committedZxid: formatZxid(unproven === undefined ? lastZxid : unproven - 1n),
    isFuzzy: latest(byEpoch) > lastZxid || hasUnloggedStamp(byEpoch, epochEnds, latest(snapshots)),
    witnesses: witnessesOf(tree, [...changed, ...scans.flatMap((scan) => scan.aclChanges).slice(-recentMax)]),
    deleted: deleted.map(({ path, zxid }) => ({ path, zxid: formatZxid(zxid) })),
    unreachable: endZxid > lastZxid ? unreachableWrites(files.logs, lastZxid) : [],
  };
}
