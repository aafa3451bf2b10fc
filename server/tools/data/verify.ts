import { JuteError } from '@/lib/jute/error';
import { statPersistedBytes } from '@/lib/protocol/data';
import { epochOf, formatZxid } from '@/lib/protocol/zxid';
import type { Database } from '@/server/processors/database';
import { StorageError } from '@/server/storage/errors';
import { listLogs, listSnapshots, type DataFile, type SnapshotFile } from '@/server/storage/files';
import { readLog, type LogEnd } from '@/server/storage/log-reader';
import { describeJump, Jumps, skippedBetween, type Jump } from '@/server/storage/jumps';
import { entryStart } from '@/server/storage/log-format';
import { readSnapshot, SnapshotDamage } from '@/server/storage/snapshot-reader';
import { readTxn } from '@/server/tree/txn';
import { emptyDatabase } from './empty-database';
import type { DataLocation } from './data-location';
import { checkNames } from './verify-names';
import type { Level } from './verify-names';

/**
 * `zkData verify` reads all snapshots and logs without changing them. It applies the logs from the oldest snapshot on,
 * and checks the tree against every stored digest. This needs memory for one tree, or none with `checksumsOnly`.
 */

export interface Finding {
  readonly level: Level;
  readonly message: string;
}

export interface Verified {
  readonly snapshots: number;
  readonly logs: number;
  readonly transactions: number;
  /** The last transaction found. */
  readonly zxid: bigint;
  /** The final tree's digest, or null if the logs were not applied completely. */
  readonly digest: bigint | null;
}

type Report = (level: Level, message: string) => void;

interface SnapshotDigest {
  readonly file: string;
  readonly treeDigest: bigint;
}

export async function verify(
  location: DataLocation,
  checksumsOnly: boolean,
  found: (finding: Finding) => void,
): Promise<Verified> {
  const report: Report = (level, message) => found({ level, message });
  const snapshots = listSnapshots(location.snapDir);
  const logs = listLogs(location.logDir);
  const digests = new Map<bigint, SnapshotDigest>();
  const readable: SnapshotFile[] = [];
  for (const snapshot of snapshots) {
    if (await checkSnapshot(snapshot, checksumsOnly, digests, report)) readable.push(snapshot);
  }
  if (snapshots.length > 0 && readable.length === 0)
    report(
      'error',
      `None of the ${snapshots.length} snapshots in ${location.snapDir} can be read: the server cannot start.`,
    );
  const check = new LogCheck({ snapshots, readable, digests, checksumsOnly, report });
  const { transactions, zxid } = await check.run(logs);
  if (snapshots.length === 0 && transactions > 0) {
    report(
      'error',
      `${location.snapDir} holds no snapshot, but ${location.logDir} holds transactions: the server can start only with snapshot.trust.empty=true.`,
    );
  }
  checkNames(location, epochOf(zxid), report);
  return { snapshots: snapshots.length, logs: logs.length, transactions, zxid, digest: check.digest() };
}

/** Loads a snapshot as a server would, or checks only its checksums. Returns whether a server could start from it. */
async function checkSnapshot(
  snapshot: SnapshotFile,
  checksumsOnly: boolean,
  digests: Map<bigint, SnapshotDigest>,
  report: Report,
): Promise<boolean> {
  const database = emptyDatabase();
  let isDigestValid = true;
  database.onDigestMismatch = () => (isDigestValid = false);
  const restore = database.beginRestore();
  const sink = checksumsOnly
    ? { ...restore, node: skipNode, session() {}, acl() {}, digest() {}, finish() {} }
    : {
        ...restore,
        digest(zxid: bigint, treeDigest: bigint) {
          digests.set(zxid, { file: snapshot.path, treeDigest });
          restore.digest(zxid, treeDigest);
        },
      };
  try {
    await readSnapshot(snapshot, sink);
  } catch (error) {
    if (!(error instanceof StorageError)) throw error;
    const isSkipped = error instanceof SnapshotDamage;
    report('error', `${error.message}${isSkipped ? '; a server skips it and uses an older one.' : ''}`);
    return false;
  }
  if (!isDigestValid)
    report('error', `${snapshot.path} is readable, but its znodes do not match its digest.`);
  return true;
}

function skipNode(_path: string, reader: { buffer(): unknown; offset: number }): void {
  reader.buffer();
  reader.offset += 8 + statPersistedBytes;
}

interface LogCheckOptions {
  readonly snapshots: readonly SnapshotFile[];
  readonly readable: readonly SnapshotFile[];
  readonly digests: ReadonlyMap<bigint, SnapshotDigest>;
  readonly checksumsOnly: boolean;
  readonly report: Report;
}

/** Interrupts a log at a gap that a snapshot covers. The log is then read again with that snapshot's tree. */
class GapCovered extends Error {
  constructor(readonly snapshot: SnapshotFile) {
    super();
  }
}

const noDigests = { drift: (): null => null };

class LogCheck {
  private database: Database | null = null;
  /** The zxid of the snapshot that the logs are applied to. */
  private from = -1n;
  private lastLogged = -1n;
  private transactions = 0;
  private mismatches = 0;
  private firstMismatch = 0n;
  private isApplying = true;
  private jumps: Jumps;

  constructor(private readonly options: LogCheckOptions) {
    this.jumps = new Jumps(noDigests, []);
  }

  async run(logs: readonly DataFile[]): Promise<{ transactions: number; zxid: bigint }> {
    const { readable } = this.options;
    await this.startFrom(readable[0]);
    for (const log of logs) await this.checkLog(log, log === logs.at(-1));
    this.reportJumps();
    this.checkOwners();
    const newest = readable.at(-1)?.zxid ?? 0n;
    return {
      transactions: this.transactions,
      zxid: this.lastLogged > newest ? this.lastLogged : newest,
    };
  }

  /** Returns null if the digest of the final tree is unknown. */
  digest(): bigint | null {
    return this.database === null || !this.isApplying ? null : this.database.tree.digest.value;
  }

  /** Applies further transactions to this snapshot's tree, or to an empty tree without a snapshot. */
  private async startFrom(snapshot: SnapshotFile | undefined): Promise<void> {
    const { checksumsOnly, snapshots } = this.options;
    this.from = snapshot?.zxid ?? -1n;
    this.isApplying = true;
    this.jumps = new Jumps(noDigests, snapshots);
    if (checksumsOnly) return;
    const database = emptyDatabase();
    const restore = database.beginRestore();
    if (snapshot === undefined) restore.finish(0n);
    else await readSnapshot(snapshot, restore);
    database.onDigestMismatch = (zxid) => {
      if (this.mismatches === 0) this.firstMismatch = zxid;
      this.mismatches += 1;
    };
    this.database = database;
    this.jumps = new Jumps(database, snapshots);
  }

  private async checkLog(log: DataFile, isNewest: boolean): Promise<void> {
    const { report } = this.options;
    if (log.zxid <= this.lastLogged) {
      report(
        'error',
        `${log.path} overlaps the previous log: its name says that it begins with ${formatZxid(log.zxid)}, but the previous log ends with ${formatZxid(this.lastLogged)}.`,
      );
    }
    for (let passed = 0, isRead = false; !isRead;) {
      let index = 0;
      try {
        const end = readLog(
          log.path,
          (payload, zxid, endOffset) => {
            index += 1;
            if (index <= passed) return;
            if (index === 1 && zxid !== log.zxid)
              report(
                'error',
                `${log.path} begins with transaction ${formatZxid(zxid)}, which does not match its name.`,
              );
            this.visit(log, payload, zxid, entryStart(payload, endOffset));
            passed = index;
          },
          isNewest,
        );
        this.reportEnd(log, end);
        isRead = true;
      } catch (error) {
        if (error instanceof GapCovered) {
          await this.startFrom(error.snapshot);
          continue;
        }
        if (!(error instanceof StorageError)) throw error;
        report('error', error.message);
        this.isApplying = false;
        isRead = true;
      }
    }
  }

  private visit(log: DataFile, payload: Buffer, zxid: bigint, offset: number): void {
    const last = this.lastLogged > this.from ? this.lastLogged : this.from;
    if (last >= 0n && zxid > last + 1n) this.jump({ file: log.path, offset, last, next: zxid });
    this.transactions += 1;
    this.lastLogged = zxid;
    this.apply(log, payload, zxid);
    this.jumps.replayed();
  }

  /** Continues from a snapshot that covers the gap, if there is one. */
  private jump(jump: Jump): void {
    const { last, next } = jump;
    const snapshot = this.options.readable.find(
      ({ zxid }) => zxid > last && (zxid >= next || skippedBetween(zxid, next) === 0n),
    );
    if (snapshot === undefined || skippedBetween(last, next) === 0n) return this.jumps.add(jump);
    this.options.report('note', `${describeJump(jump)}; ${snapshot.path} covers the gap.`);
    throw new GapCovered(snapshot);
  }

  private reportJumps(): void {
    const { report } = this.options;
    const hole = this.jumps.hole();
    const [skip] = this.jumps.skips();
    if (hole !== null)
      report(
        'error',
        `Transactions are missing: ${describeJump(hole)}. A standalone server cannot start; a member gets the whole tree from its leader. Restore the missing log.`,
      );
    else if (skip !== undefined)
      report(
        'note',
        `${describeJump(skip)}. No transaction is missing: a leader skipped the numbers between.`,
      );
    if (this.mismatches === 0 || (hole !== null && this.firstMismatch >= hole.next)) return;
    report(
      'error',
      `After transaction ${formatZxid(this.firstMismatch)} the tree does not match the expected digest, nor after ${this.mismatches - 1} later ones.`,
    );
  }

  private reportEnd(log: DataFile, end: LogEnd): void {
    if (end.repeats > 0)
      this.options.report(
        'note',
        `${log.path} holds ${end.repeats} transactions twice, as Apache's followers write them.`,
      );
    if (end.isTorn) {
      this.options.report(
        'warning',
        `${log.path} ends in a transaction that was cut off at offset ${end.offset} and never acknowledged; the server drops it at startup.`,
      );
    } else if (end.entries === 0) {
      this.options.report(
        'warning',
        `${log.path} holds no transaction: the server removes it at startup. (Apache's 3.8 does not start if it is shorter than 16 bytes.)`,
      );
    }
  }

  private apply(log: DataFile, payload: Buffer, zxid: bigint): void {
    const { database } = this;
    if (database !== null && (!this.isApplying || zxid <= database.lastApplied)) return;
    try {
      const txn = readTxn(payload);
      if (database === null) return;
      database.apply(txn);
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      this.isApplying = false;
      this.options.report(
        'error',
        `${log.path}: transaction ${formatZxid(zxid)} is complete, but no server can apply it: ${error.message}.`,
      );
      return;
    }
    const expected = this.options.digests.get(zxid);
    if (expected !== undefined && !database.hasDigest(expected.treeDigest))
      this.options.report(
        'error',
        `${expected.file} does not match the digest of the tree that the logs produce up to ${formatZxid(zxid)}.`,
      );
  }

  private checkOwners(): void {
    const { database } = this;
    if (database === null || !this.isApplying) return;
    let orphans = 0;
    for (const [owner, paths] of database.tree.ephemeralOwners())
      if (database.sessions.get(owner) === undefined) orphans += paths.size;
    if (orphans > 0)
      this.options.report(
        'note',
        `${orphans} ephemeral znodes belong to sessions that are gone; the server removes them at startup.`,
      );
  }
}
