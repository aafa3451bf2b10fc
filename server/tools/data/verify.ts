import { JuteError } from '@/lib/jute/error';
import { statPersistedBytes } from '@/lib/protocol/data';
import { epochOf, formatZxid } from '@/lib/protocol/zxid';
import type { Database } from '@/server/processors/database';
import { StorageError } from '@/server/storage/errors';
import { BlockingLogWalk, listLogs, listSnapshots } from '@/server/storage/blocking';
import type { DataFile, SnapshotFile } from '@/server/storage/files';
import type { LogEnd } from '@/server/storage/log-reader';
import { describeJump, Jumps, skippedBetween, type Jump } from '@/server/storage/jumps';
import type { LogVisitor } from '@/server/storage/loader';
import { readSnapshot, SnapshotDamage } from '@/server/storage/snapshot-reader';
import { readTxn } from '@/server/tree/txn';
import { emptyDatabase, initialDatabase, snapshotDatabase } from './empty-database';
import type { DataLocation } from './data-location';
import { holdData } from './hold-data';
import { checkNames } from './verify-names';
import type { Level } from './verify-names';

/**
 * `zkData verify` reads all snapshots and logs without changing them. It applies the logs from the oldest snapshot on,
 * and checks the tree against every stored digest. This needs memory for one tree, or none with `checksumsOnly`.
 */

export interface VerifyFinding {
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
  found: (finding: VerifyFinding) => void,
): Promise<Verified> {
  const report: Report = (level, message) => found({ level, message });
  using held = await holdData(location);
  if (held.unfinishedSnapshot !== null)
    report(
      'note',
      `${held.unfinishedSnapshot} is not checked: the server is still writing it, or its last transactions.`,
    );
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
  if (snapshots.length > 0 && logs.length === 0)
    report(
      'note',
      `No transaction log was checked, because ${location.logDir} has none. If the server keeps its logs in another folder (dataLogDir), name that with --log-dir. A new or just synced member has none yet.`,
    );
  const isUsed = held.isUsed === true;
  const check = new LogCheck({ logs, snapshots, readable, digests, checksumsOnly, isUsed, report });
  const { transactions, zxid } = await check.run();
  if (snapshots.length === 0 && transactions > 0) {
    report(
      'error',
      `${location.snapDir} holds no snapshot, but ${location.logDir} holds transactions: the server can start only with snapshot.trust.empty=true.`,
    );
  }
  if (snapshots.length === 0 && transactions === 0)
    report(
      'error',
      `${location.snapDir} holds no snapshot, and no log has a transaction: nothing was checked.`,
    );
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
  const stored = new Map<bigint, SnapshotDigest>();
  const sink = checksumsOnly
    ? { ...restore, node: skipNode, session() {}, acl() {}, digest() {}, finish() {} }
    : {
        ...restore,
        digest(zxid: bigint, treeDigest: bigint) {
          stored.set(zxid, { file: snapshot.path, treeDigest });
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
  // Earlier releases stored the digest of a leader's fuzzy tree.
  for (const [zxid, digest] of stored)
    if (zxid > snapshot.zxid || database.isPastSnapshot) digests.set(zxid, digest);
  if (!isDigestValid)
    report('error', `${snapshot.path} is readable, but its znodes do not match its digest.`);
  return true;
}

function skipNode(_path: string, reader: { buffer(): unknown; offset: number }): void {
  reader.buffer();
  reader.offset += 8 + statPersistedBytes;
}

interface LogCheckOptions {
  readonly logs: readonly DataFile[];
  readonly snapshots: readonly SnapshotFile[];
  readonly readable: readonly SnapshotFile[];
  readonly digests: ReadonlyMap<bigint, SnapshotDigest>;
  readonly checksumsOnly: boolean;
  /** A server was seen at work. */
  readonly isUsed: boolean;
  readonly report: Report;
}

const noDigests = { drift: (): null => null };

class LogCheck implements LogVisitor<DataFile> {
  private database: Database | null = null;
  private readonly walk: BlockingLogWalk<DataFile>;
  /** The snapshot that covers the gap at which the walk stopped. The log is read again with its tree. */
  private covering: SnapshotFile | undefined;
  /** The zxid of the last entry that was counted in the current log. */
  private counted: bigint | null = null;
  private lastLogged = -1n;
  private transactions = 0;
  private mismatches = 0;
  private firstMismatch = 0n;
  private isApplying = true;
  private jumps: Jumps;

  constructor(private readonly options: LogCheckOptions) {
    this.jumps = new Jumps(noDigests, []);
    this.walk = new BlockingLogWalk(options.logs, -1n, this);
  }

  async run(): Promise<{ transactions: number; zxid: bigint }> {
    const { readable, logs } = this.options;
    await this.startFrom(readable[0]);
    for (const log of logs) await this.checkLog(log);
    this.finishTree();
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

  /** Counts the mismatches that no later digest has explained, unless the logs may end inside a full sync. */
  private finishTree(): void {
    const { database } = this;
    if (database?.isPastSnapshot === true) database.markExact();
  }

  /** Applies further transactions to this snapshot's tree, or to an empty tree without a snapshot. */
  private async startFrom(snapshot: SnapshotFile | undefined): Promise<void> {
    const { checksumsOnly, snapshots } = this.options;
    this.finishTree();
    this.walk.last = snapshot?.zxid ?? -1n;
    this.isApplying = true;
    this.jumps = new Jumps(noDigests, snapshots);
    if (checksumsOnly) return;
    const database = snapshot === undefined ? initialDatabase() : await snapshotDatabase(snapshot);
    database.onDigestMismatch = (zxid) => {
      if (this.mismatches === 0) this.firstMismatch = zxid;
      this.mismatches += 1;
    };
    this.database = database;
    this.jumps = new Jumps(database, snapshots);
  }

  private async checkLog(log: DataFile): Promise<void> {
    const { report } = this.options;
    if (log.zxid <= this.lastLogged) {
      report(
        'error',
        `${log.path} overlaps the previous log: its name says that it begins with ${formatZxid(log.zxid)}, but the previous log ends with ${formatZxid(this.lastLogged)}.`,
      );
    }
    this.counted = null;
    while (!this.walk.read(log)) await this.startFrom(this.covering);
  }

  onEntry(log: DataFile, payload: Buffer, zxid: bigint): void {
    if (this.counted !== null && zxid <= this.counted) return;
    if (this.counted === null && zxid !== log.zxid)
      this.options.report(
        'error',
        `${log.path} begins with transaction ${formatZxid(zxid)}, which does not match its name.`,
      );
    this.transactions += 1;
    this.counted = this.lastLogged = zxid;
    if (this.options.checksumsOnly) this.apply(log, payload, zxid);
  }

  onTxn(log: DataFile, payload: Buffer, zxid: bigint, jump: Jump | null): boolean {
    if (jump !== null && jump.last >= 0n) {
      this.covering = this.snapshotCovering(jump);
      if (this.covering !== undefined) {
        if (skippedBetween(jump.last, jump.next) > 0n)
          this.options.report('note', `${describeJump(jump)}; ${this.covering.path} covers the gap.`);
        return false;
      }
      this.jumps.add(jump);
    }
    if (!this.options.checksumsOnly) this.apply(log, payload, zxid);
    this.jumps.replayed();
    return true;
  }

  onDamage(_log: DataFile, error: Error): void {
    this.options.report('error', error.message);
    this.isApplying = false;
  }

  /** A leader's snapshot also replaces the end of an epoch, where the zxids show no gap. */
  private snapshotCovering({ last, next }: Jump): SnapshotFile | undefined {
    const hasGap = skippedBetween(last, next) > 0n;
    return this.options.readable.find(
      ({ zxid }) => zxid > last && (zxid >= next ? hasGap : skippedBetween(zxid, next) === 0n),
    );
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

  onEnd(log: DataFile, end: LogEnd): void {
    if (end.repeats > 0)
      this.options.report(
        'note',
        `${log.path} holds ${end.repeats} transactions twice, as Apache's followers write them.`,
      );
    if (end.isTorn && this.options.isUsed && log === this.options.logs.at(-1)) {
      this.options.report(
        'warning',
        `${log.path} ends in a transaction that was cut off at offset ${end.offset}, and is no longer being written. The running server may have acknowledged it, and drops it at its next start. Keep the server running, and follow zkData recover inspect.`,
      );
    } else if (end.isTorn) {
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

  /** Without a tree, only checks that the transaction can be decoded. */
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
    if (expected === undefined) return;
    database.markExact();
    if (!database.hasDigest(expected.treeDigest))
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
