import path from 'node:path';
import { formatZxid, zxidNone } from '@/lib/protocol/zxid';
import type { Replayable, Snapshotable } from './contract';
import { readFrom, whenDone, withFile, writeWhole, type Disk } from './disk';
import { diskError, recoveryAdvice, StorageError } from './errors';
import {
  logsOn,
  renamedOn,
  snapshotsOn,
  type DataFile,
  type Folders,
  truncateFile,
  removeFile,
} from './files';
import { describeJump, type Jump } from './jumps';
import { loadFirstReadable, replayLogs, snapshotsForState } from './loader';
import { magicException, readLogOn, type LogEnd } from './log-reader';
import { looksComplete } from './purge';
import { loadSnapshot, type CrcHelper } from './snapshot-reader';

/**
 * Restores the state from disk (Apache's FileTxnSnapLog.restore): the newest readable snapshot, then every later logged
 * transaction in order. Apache replays whatever it finds, but this never serves a tree that lacks transactions (see
 * `jumps`): a member gets the tree from its leader, and a standalone server refuses to start.
 */

export interface RecoveryOptions extends Folders {
  readonly disk: Disk;
  readonly crcHelper?: CrcHelper;
  /** snapshot.trust.empty: logs without any snapshot are assumed to begin with an empty tree. */
  readonly trustEmpty: boolean;
  /** db.autocreate: a folder without data is assumed to belong to a new server. */
  readonly autocreate: boolean;
  /** Whether this is an ensemble member, which can get missing data from a leader. */
  readonly isMember: boolean;
  readonly warn: (sentence: string) => void;
}

export interface Recovered {
  /** The state's last zxid. It is 0 for a new server, and −1 for a member that has no data and is not declared new. */
  readonly zxid: bigint;
  /** The zxid of the snapshot used, or null if there was none. */
  readonly snapshotZxid: bigint | null;
  readonly snapshotMs: number;
  readonly txnCount: number;
  readonly txnMs: number;
}

/** The number of snapshots to try, as in Apache. */
const snapshotsTriedMax = 100;

const noSnapshot = 'IOException: No snapshot found, but there are log entries';

export async function recover(
  state: Snapshotable & Replayable,
  options: RecoveryOptions,
): Promise<Recovered> {
  const startedMs = options.disk.nowMs();
  const snapshotZxid = await restoreNewest(state, options);
  const logs = await logsOn(options.disk, options.logDir);
  await refuseRenamed(snapshotZxid, logs, options);
  await syncExisting(logs.at(-1), options);
  const isDeclaredNew = await takeInitializeFile(options);
  let from = snapshotZxid ?? 0n;
  if (snapshotZxid === null) {
    const written = await firstWritten(logs, options.disk);
    if (written !== undefined && !options.trustEmpty) {
      throw new StorageError(
        `${options.snapDir} holds no snapshot, but ${written.path} holds transactions: a snapshot is missing. If the log really begins with the first transaction ever (data of ZooKeeper 3.4), start once with -Dzookeeper.snapshot.trust.empty=true. ${recoveryAdvice}`,
        { exception: noSnapshot },
      );
    }
    if (written === undefined && !isDeclaredNew) from = zxidOfEmptyFolder(options);
    state.beginRestore().finish(from);
  }
  const replayStartedMs = options.disk.nowMs();
  const replayed = await tryReplay(state, logs, from, options);
  if (typeof replayed === 'string') return startWithoutData(state, replayed, options, startedMs);
  const { zxid, txnCount, hole } = replayed;
  if (hole !== null) return startWithoutData(state, holeMessage(hole, options), options, startedMs);
  await removeEmptyLogs(logs, zxid, options.disk);
  return {
    zxid,
    snapshotZxid,
    snapshotMs: replayStartedMs - startedMs,
    txnCount,
    txnMs: options.disk.nowMs() - replayStartedMs,
  };
}

async function firstWritten(logs: readonly DataFile[], disk: Disk): Promise<DataFile | undefined> {
  for (const log of logs) if ((await readLogOn(disk, log.path, () => {}, false)).entries > 0) return log;
  return undefined;
}

/** Nothing else shows that the newest log is missing. A server that started without it would use its zxids again. */
async function refuseRenamed(
  base: bigint | null,
  logs: readonly DataFile[],
  options: RecoveryOptions,
): Promise<void> {
  const { snapDir, logDir, disk } = options;
  const from = base ?? 0n;
  const lastLog = logs.at(-1)?.zxid ?? 0n;
  const [missed] = [
    ...(await renamedOn(disk, logDir, 'log')).filter(
      (file) => !logs.some(({ zxid }) => zxid > file.zxid && zxid <= from + 1n),
    ),
    ...(await renamedOn(disk, snapDir, 'snapshot')).filter(({ zxid }) => zxid > from && zxid >= lastLog),
  ];
  if (missed !== undefined)
    throw new StorageError(
      `${missed.path} was compressed or renamed, and may have transactions that no other file has. ${recoveryAdvice}`,
      {
        exception: /^log\..*\.(gz|bz2|xz|zst|lz4|zip)$/.test(path.basename(missed.path))
          ? magicException(missed.path)
          : undefined,
      },
    );
}

/** A killed server may leave bytes and names that are only in the page cache. Sync them before relying on them. */
async function syncExisting(
  newest: DataFile | undefined,
  { disk, snapDir, logDir }: RecoveryOptions,
): Promise<void> {
  try {
    if (newest !== undefined) await disk.syncFile(newest.path);
    await whenDone((done) => disk.syncFolder(logDir, done));
  } catch (error) {
    throw diskError('Syncing the transaction logs in', logDir, error);
  }
  try {
    if (snapDir !== logDir) await whenDone((done) => disk.syncFolder(snapDir, done));
  } catch (error) {
    throw diskError('Syncing the folder', snapDir, error);
  }
}

const initializeFile = ({ logDir }: Folders): string => path.join(path.dirname(logDir), 'initialize');

/**
 * An empty folder may belong to a new server, or to one that lost its data. Without db.autocreate, the operator
 * declares it new with a file `initialize` next to version-2. Every start deletes the file, even if there is data, so
 * that it cannot hide a later data loss.
 */
async function takeInitializeFile(options: RecoveryOptions): Promise<boolean> {
  const file = initializeFile(options);
  if ((await options.disk.stat(file).catch(() => null)) === null) return false;
  await removeFile(file, 'Removing', options.disk);
  return true;
}

/** As in Apache, a member that may have lost its data starts at zxid −1, and votes only after a leader syncs it. */
function zxidOfEmptyFolder(options: RecoveryOptions): bigint {
  if (options.autocreate) return 0n;
  const problem = `${options.snapDir} holds no data and zookeeper.db.autocreate is false`;
  const create = `create the file ${initializeFile(options)}`;
  if (!options.isMember)
    throw new StorageError(`${problem}: restore the data, or ${create} to begin with an empty tree.`);
  options.warn(
    `${problem}: this member has no vote until a leader has given it data. If no leader can be elected, follow docs/operate/recovery.md. Only if the whole ensemble is new, ${create}.`,
  );
  return zxidNone;
}

async function restoreNewest(state: Snapshotable, options: RecoveryOptions): Promise<bigint | null> {
  const snapshots = snapshotsForState(await snapshotsOn(options.disk, options.snapDir));
  const zxid = await loadFirstReadable(
    snapshots.slice(0, snapshotsTriedMax),
    async (snapshot) => {
      await loadSnapshot(snapshot, state.beginRestore(), options.disk, options.crcHelper);
      return snapshot.zxid;
    },
    ({ message }) => options.warn(`${message}; trying an older one.`),
  );
  if (zxid !== null || snapshots.length === 0) return zxid;
  // Apache ignores the snapshots that are cut off.
  let exception = noSnapshot;
  for (const snapshot of snapshots)
    if (await looksComplete(options.disk, snapshot))
      exception = `IOException: Not able to find valid snapshots in ${options.snapDir}`;
  throw new StorageError(
    `None of the ${snapshots.length} snapshots in ${options.snapDir} can be read; the newest is ${snapshots[0]!.path}. ${recoveryAdvice}`,
    { exception },
  );
}

/** Returns the message for a hole. A standalone server throws it instead, because no leader can help. */
function holeMessage(hole: Jump, { isMember }: RecoveryOptions): string {
  const problem = `Transactions are missing: ${describeJump(hole)}. No readable snapshot contains them.`;
  if (isMember) return problem;
  throw new StorageError(
    `${problem} Restore the missing log, or a later snapshot, from a copy or from another server of that ensemble. ${recoveryAdvice}`,
  );
}

/** A log begins with transactions that the previous log also has. ZooKeeper 3.8 followers can cause this. */
class Overlap extends StorageError {}

/** On a member, returns the error message if the logs overlap, because a leader can replace its data. */
async function tryReplay(
  ...[state, logs, from, options]: Parameters<typeof replayAndRepair>
): Promise<Replayed | string> {
  try {
    return await replayAndRepair(state, logs, from, options);
  } catch (error) {
    if (error instanceof Overlap && options.isMember) return error.message;
    throw error;
  }
}

/** Transactions are missing on disk, so the member starts without data and gets the tree from a leader. */
function startWithoutData(
  state: Snapshotable,
  problem: string,
  options: RecoveryOptions,
  startedMs: number,
): Recovered {
  options.warn(`${problem} This member has no vote until a leader has sent it the whole tree.`);
  state.beginRestore().finish(zxidNone);
  const snapshotMs = options.disk.nowMs() - startedMs;
  return { zxid: zxidNone, snapshotZxid: null, snapshotMs, txnCount: 0, txnMs: 0 };
}

interface Replayed {
  readonly zxid: bigint;
  readonly txnCount: number;
  readonly hole: Jump | null;
}

async function replayAndRepair(
  state: Replayable,
  logs: readonly DataFile[],
  from: bigint,
  options: RecoveryOptions,
): Promise<Replayed> {
  const { warn, snapDir, disk } = options;
  let before: bigint | null = null;
  const tornEnds: [DataFile, LogEnd, isNewest: boolean][] = [];
  const { zxid, txnCount, jumps } = await replayLogs(state, {
    logs,
    snapshots: await snapshotsOn(disk, snapDir),
    from,
    disk,
    onEntry(log, _payload, next, last) {
      checkOrder(log, before, next, next <= from ? null : last);
      before = next;
    },
    onEnd(log, end, isNewest) {
      before = null;
      if (end.repeats > 0) {
        warn(
          `${log.path} holds ${end.repeats} transactions twice, as Apache's followers write them; the duplicates are skipped.`,
        );
      }
      if (end.isTorn) tornEnds.push([log, end, isNewest]);
    },
  });
  for (const torn of tornEnds) await dropTornEnd(...torn, options);
  const hole = jumps.hole();
  if (hole === null) warnOfSkips(jumps.skips(), warn);
  return { zxid, txnCount, hole };
}

function warnOfSkips(skips: readonly Jump[], warn: (sentence: string) => void): void {
  const [first] = skips;
  if (first === undefined) return;
  const others = skips.length === 1 ? '' : ` The logs have ${skips.length} such gaps.`;
  warn(`${describeJump(first)}. No transaction is missing: a leader skipped the numbers between.${others}`);
}

/** Warns of a torn tail. In the newest file it is truncated, before a later file would make it look like data loss. */
async function dropTornEnd(
  log: DataFile,
  end: LogEnd,
  isNewest: boolean,
  { warn, disk }: RecoveryOptions,
): Promise<void> {
  const copy = isNewest && end.isGuess ? await saveTornTail(log, end.offset, disk) : null;
  if (isNewest && end.entries > 0)
    await truncateFile(log.path, end.offset, 'Cutting off the torn end of', disk);
  warn(
    `${log.path} ends in a transaction that was cut off at offset ${end.offset} and never acknowledged; it and everything after it are dropped${copy === null ? '' : ` (saved as ${copy})`}.`,
  );
}

/** Copies a torn tail to a file that no server reads, and returns its path. */
async function saveTornTail(log: DataFile, offset: number, disk: Disk): Promise<string> {
  const copy = path.join(path.dirname(log.path), `torn.${path.basename(log.path)}.${offset}`);
  try {
    const bytes = await readFrom(disk, log.path, offset);
    const torn = bytes.subarray(0, bytes.findLastIndex((byte) => byte !== 0) + 1);
    await withFile(disk, copy, 'replace', (file) => whenDone((done) => writeWhole(file, torn, 0, done)));
  } catch (error) {
    await disk.remove(copy).catch(() => {});
    throw diskError('Keeping the torn end of the log as', copy, error);
  }
  return copy;
}

/** `before` is the previous zxid in the same file, and `last` is the last one applied. Either may be null. */
function checkOrder(log: DataFile, before: bigint | null, zxid: bigint, last: bigint | null): void {
  const misplaced =
    before === null && zxid !== log.zxid
      ? 'is the first in the file but does not match its name'
      : zxid <= (before ?? last ?? -1n)
        ? `follows ${formatZxid(before ?? last ?? -1n)}`
        : null;
  if (misplaced !== null) {
    const isOverlap = before === null && zxid === log.zxid;
    throw new (isOverlap ? Overlap : StorageError)(
      `${log.path} is out of order: transaction ${formatZxid(zxid)} ${misplaced}. ${recoveryAdvice}`,
    );
  }
}

/** A file named after an incomplete transaction would block the creation of a new log with that zxid. */
async function removeEmptyLogs(logs: readonly DataFile[], last: bigint, disk: Disk): Promise<void> {
  for (const log of logs)
    if (log.zxid > last) await removeFile(log.path, 'Removing the empty transaction log', disk);
}
