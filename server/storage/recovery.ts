import path from 'node:path';
import { formatZxid, zxidNone } from '@/lib/protocol/zxid';
import type { Replayable, Snapshotable } from './contract';
import { readFrom, withFile, type Disk } from './disk';
import { diskError, StorageError } from './errors';
import { listLogs, listSnapshots, type DataFile, type Folders, cutFile, removeFile } from './files';
import { describeJump, Jumps, type Jump } from './jumps';
import { entryStart } from './log-format';
import { readLog, type LogEnd } from './log-reader';
import { loadSnapshot, SnapshotDamage, type CrcHelper } from './snapshot-reader';

/**
 * Brings the state back from disk (Apache's FileTxnSnapLog.restore): the newest snapshot that reads, then every logged
 * transaction after it, in order. Where Apache replays what is there, this never serves a tree that lacks transactions
 * (see `jumps`): a member gets the tree from its leader, a server that stands alone does not start.
 */

export interface RecoveryOptions extends Folders {
  readonly disk: Disk;
  readonly crcHelper?: CrcHelper;
  /** snapshot.trust.empty: logs without any snapshot are taken to begin with an empty tree. */
  readonly trustEmpty: boolean;
  /** db.autocreate: a folder without any data is taken for a new server's. */
  readonly autocreate: boolean;
  /** There are other members, who have what this folder lacks. */
  readonly isMember: boolean;
  readonly warn: (sentence: string) => void;
}

export interface Recovered {
  /** The last transaction of the state; 0 for a new server, −1 for a member that has nothing and is not said to be new. */
  readonly zxid: bigint;
  /** The snapshot used; null when there was none. */
  readonly snapshotZxid: bigint | null;
  readonly snapshotMs: number;
  readonly txnCount: number;
  readonly txnMs: number;
}

/** Snapshots tried before giving up, as Apache. */
const snapshotsTriedMax = 100;

export async function recover(
  state: Snapshotable & Replayable,
  options: RecoveryOptions,
): Promise<Recovered> {
  const startedMs = options.disk.nowMs();
  const snapshotZxid = await restoreNewest(state, options);
  const logs = listLogs(options.logDir, options.disk);
  syncFound(logs.at(-1), options);
  const isSaidToBeNew = takeInitializeFile(options);
  let from = snapshotZxid ?? 0n;
  if (snapshotZxid === null) {
    const written = logs.find((log) => readLog(log.path, () => {}, false, options.disk).entries > 0);
    if (written !== undefined && !options.trustEmpty) {
      throw new StorageError(
        `${options.snapDir} holds no snapshot, but ${written.path} holds transactions: a snapshot is missing. Restore it from a copy; if the log really begins with the first transaction ever (data of ZooKeeper 3.4), start once with -Dzookeeper.snapshot.trust.empty=true.`,
      );
    }
    if (written === undefined && !isSaidToBeNew) from = zxidOfNothing(options);
    state.beginRestore().finish(from);
  }
  const replayStartedMs = options.disk.nowMs();
  const replayed = replayOrFault(state, logs, from, options);
  if (typeof replayed === 'string') return startWithout(state, replayed, options, startedMs);
  const { zxid, txnCount, hole } = replayed;
  if (hole !== null) return startWithout(state, faultOf(hole, options), options, startedMs);
  removeEmptyLogs(logs, zxid, options.disk);
  return {
    zxid,
    snapshotZxid,
    snapshotMs: replayStartedMs - startedMs,
    txnCount,
    txnMs: options.disk.nowMs() - replayStartedMs,
  };
}

/** A killed server leaves bytes and names that only the system's cache has. They must be on disk before anything builds on them. */
function syncFound(newest: DataFile | undefined, { disk, snapDir, logDir }: RecoveryOptions): void {
  try {
    if (newest !== undefined) disk.syncFileNow(newest.path);
    disk.syncFolderNow(logDir);
  } catch (error) {
    throw diskError('Syncing the transaction logs in', logDir, error);
  }
  try {
    if (snapDir !== logDir) disk.syncFolderNow(snapDir);
  } catch (error) {
    throw diskError('Syncing the folder', snapDir, error);
  }
}

const initializeFile = ({ logDir }: Folders): string => path.join(path.dirname(logDir), 'initialize');

/**
 * An empty folder may be a new server's, or one whose data was lost. Without db.autocreate the operator has to say that
 * it is new, by a file `initialize` beside version-2. It serves one start, of whatever data: it would say the same of data
 * that are lost later.
 */
function takeInitializeFile(options: RecoveryOptions): boolean {
  const file = initializeFile(options);
  if (!options.disk.exists(file)) return false;
  removeFile(file, 'Removing', options.disk);
  return true;
}

/** A member whose data may have been lost begins before everything, as Apache's: it votes once a leader has given it data. */
function zxidOfNothing(options: RecoveryOptions): bigint {
  if (options.autocreate) return 0n;
  const fault = `${options.snapDir} holds no data and zookeeper.db.autocreate is false`;
  const mend = `restore the data, or create the file ${initializeFile(options)} to begin with an empty tree`;
  if (!options.isMember) throw new StorageError(`${fault}: ${mend}.`);
  options.warn(
    `${fault}: this member has no vote until a leader has given it data. Where no leader can be, ${mend}.`,
  );
  return zxidNone;
}

async function restoreNewest(state: Snapshotable, options: RecoveryOptions): Promise<bigint | null> {
  const snapshots = listSnapshots(options.snapDir, options.disk).reverse();
  for (const snapshot of snapshots.slice(0, snapshotsTriedMax)) {
    try {
      await loadSnapshot(snapshot, state.beginRestore(), options.disk, options.crcHelper);
      return snapshot.zxid;
    } catch (error) {
      if (!(error instanceof SnapshotDamage)) throw error;
      options.warn(`${error.message}; trying an older one.`);
    }
  }
  if (snapshots.length === 0) return null;
  throw new StorageError(
    `None of the ${snapshots.length} snapshots in ${options.snapDir} can be read; the newest is ${snapshots[0]!.path}. Restore one from a copy.`,
  );
}

/** Throws it where there is no leader to help. */
function faultOf(hole: Jump, { isMember }: RecoveryOptions): string {
  const fault = `Transactions are missing: ${describeJump(hole)}. No readable snapshot has those between.`;
  if (isMember) return fault;
  throw new StorageError(
    `${fault} Restore the missing log, or a later snapshot, from a copy or from another server of that ensemble.`,
  );
}

/** A log begins with transactions that the log before it has: followers of ZooKeeper 3.8 may leave that behind. */
class Overlap extends StorageError {}

/** The fault of logs that overlap, which a member need not read. */
function replayOrFault(
  ...[state, logs, from, options]: Parameters<typeof replayLogs>
): ReturnType<typeof replayLogs> | string {
  try {
    return replayLogs(state, logs, from, options);
  } catch (error) {
    if (error instanceof Overlap && options.isMember) return error.message;
    throw error;
  }
}

/** Some transactions are on no disk here: a member then counts as one without data, and gets the tree from a leader. */
function startWithout(
  state: Snapshotable,
  fault: string,
  options: RecoveryOptions,
  startedMs: number,
): Recovered {
  options.warn(`${fault} This member has no vote until a leader has sent it the whole tree.`);
  state.beginRestore().finish(zxidNone);
  const snapshotMs = options.disk.nowMs() - startedMs;
  return { zxid: zxidNone, snapshotZxid: null, snapshotMs, txnCount: 0, txnMs: 0 };
}

function replayLogs(
  state: Replayable,
  logs: readonly DataFile[],
  from: bigint,
  options: RecoveryOptions,
): { zxid: bigint; txnCount: number; hole: Jump | null } {
  const { warn, snapDir, disk } = options;
  const jumps = new Jumps(state, listSnapshots(snapDir, disk));
  const first = logs.findLastIndex((log) => log.zxid <= from + 1n);
  let last = from;
  let txnCount = 0;
  for (const log of logs.slice(Math.max(first, 0))) {
    let before: bigint | null = null;
    const end = readLog(
      log.path,
      (payload, zxid, endOffset) => {
        checkOrder(log, before, zxid, zxid <= from ? null : last);
        before = zxid;
        if (zxid <= from) return;
        if (zxid !== last + 1n)
          jumps.met({ file: log.path, offset: entryStart(payload, endOffset), last, next: zxid });
        state.replay(payload);
        jumps.replayed();
        last = zxid;
        txnCount += 1;
      },
      log === logs.at(-1),
      disk,
    );
    if (end.repeats > 0) {
      warn(
        `${log.path} holds ${end.repeats} transactions twice, as Apache's followers write them; once is enough.`,
      );
    }
    if (end.isTorn) dropTornEnd(log, end, log === logs.at(-1), options);
  }
  const hole = jumps.hole();
  if (hole === null) warnOfSkips(jumps.skips(), warn);
  return { zxid: last, txnCount, hole };
}

function warnOfSkips(skips: readonly Jump[], warn: (sentence: string) => void): void {
  const [first] = skips;
  if (first === undefined) return;
  const others = skips.length === 1 ? '' : ` The logs have ${skips.length} such places.`;
  warn(`${describeJump(first)}. No transaction is missing: a leader skipped the numbers between.${others}`);
}

/** Says what is dropped; in the newest file it goes, before a later file makes this one's end look like a loss. */
function dropTornEnd(log: DataFile, end: LogEnd, isNewest: boolean, { warn, disk }: RecoveryOptions): void {
  const copy = isNewest && end.isGuess ? setAside(log, end.offset, disk) : null;
  if (isNewest && end.entries > 0) cutFile(log.path, end.offset, 'Cutting off the torn end of', disk);
  warn(
    `${log.path} ends in a transaction that was cut off at offset ${end.offset} and never acknowledged; it is dropped, and all behind it${copy === null ? '' : ` (${copy} keeps it)`}.`,
  );
}

/** Keeps what a torn end holds under a name that no server reads; returns the path. */
function setAside(log: DataFile, offset: number, disk: Disk): string {
  const copy = path.join(path.dirname(log.path), `torn.${path.basename(log.path)}.${offset}`);
  try {
    const bytes = readFrom(disk, log.path, offset);
    const torn = bytes.subarray(0, bytes.findLastIndex((byte) => byte !== 0) + 1);
    withFile(disk, copy, 'replace', (file) => file.writeNow(torn));
  } catch (error) {
    throw diskError('Keeping the torn end of the log as', copy, error);
  }
  return copy;
}

/** `before` is the transaction before in the same file, `last` the last one applied, both null where there is none. */
function checkOrder(log: DataFile, before: bigint | null, zxid: bigint, last: bigint | null): void {
  const misplaced =
    before === null && zxid !== log.zxid
      ? 'comes first in a file of another name'
      : zxid <= (before ?? last ?? -1n)
        ? `follows ${formatZxid(before ?? last ?? -1n)}`
        : null;
  if (misplaced !== null) {
    const isOverlap = before === null && zxid === log.zxid;
    throw new (isOverlap ? Overlap : StorageError)(
      `${log.path} is out of order: transaction ${formatZxid(zxid)} ${misplaced}. Restore the file from a copy.`,
    );
  }
}

/** A file named after a transaction that was never completed would be in the way of the next one of that zxid. */
function removeEmptyLogs(logs: readonly DataFile[], last: bigint, disk: Disk): void {
  for (const log of logs)
    if (log.zxid > last) removeFile(log.path, 'Removing the empty transaction log', disk);
}
