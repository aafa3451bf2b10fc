import { historyDefaults } from '@/lib/api/recorder';
import type { ChangeDraft } from '@/lib/data/history/changes';
import { HistoryWriter } from '@/lib/data/history/writer';
import { zxidCounter } from '@/lib/protocol/zxid';
import { imageAt } from '@/server/recorder/images';
import { SessionLifetimes } from '@/server/recorder/session-lifetimes';
import { TreeChanges } from '@/server/recorder/tree-changes';
import { emptyBase, loadBase, type BaseTree } from '@/server/source/base-tree';
import { droppedNotes } from '@/server/source/end-notes';
import { commitOf } from '@/server/source/epoch-end';
import { isFirstEver, readLogs, type LogJump } from '@/server/source/logs';
import { knownTime, type LogEnding, type ServerFiles } from '@/server/source/source';
import { findUncertainEnds } from '@/server/source/uncertain-ends';
import type { DataFile } from '@/server/storage/files';
import { skippedBetween } from '@/server/storage/jumps';
import { SnapshotDamage } from '@/server/storage/snapshot-reader';
import type { DataTree } from '@/server/tree/data-tree';
import { column } from '@/server/tree/node-store';
import type { Txn } from '@/server/tree/txn';

/**
 * Writes the transactions of a member's logs as a recorder's history. They are applied to the oldest snapshot before
 * them, which gives the state before each. For transactions that no snapshot precedes, that is mostly unknown.
 * Transactions that the ensemble dropped are left out, and those that it may have dropped are marked by a period.
 */

const bounds = { days: Infinity, bytes: historyDefaults.bytes, keepsEveryWrite: true };

/** A transaction alone lacks the ACL of a written znode, or the value of one whose ACL is set. A later tree may have them. */
function completed(change: ChangeDraft, later: DataTree | null): ChangeDraft {
  const { kind, after, path, zxid } = change;
  const known = after?.stat.czxid === 0n ? later && imageAt(later, path) : null;
  if (after === null || known === null || known.stat.czxid > zxid) return change;
  const stat = { ...after.stat, czxid: known.stat.czxid, ctime: known.stat.ctime };
  if (kind === 'set') return { ...change, after: { ...after, stat, acl: known.acl } };
  return known.stat.mzxid < zxid ? { ...change, after: { ...known, acl: after.acl } } : change;
}

interface BuiltHistory {
  /** The number of transactions up to `lastZxid`. */
  readonly transactions: number;
  /** Those that were left out. */
  readonly notes: ReturnType<typeof droppedNotes>;
}

class HistoryBuilder {
  private writer: HistoryWriter | null = null;
  private readonly sessions = new SessionLifetimes((period) => this.writer?.note(period));
  /** The last transaction in the history, and its time, which is also the writer's clock. */
  private zxid = 0n;
  private timeMs = 0;
  private count = 0;
  private ends: readonly LogEnding[] = [];

  constructor(
    private readonly files: ServerFiles,
    private readonly folder: string,
    private readonly lastZxid: bigint,
    private readonly onProgress: (transactions: number) => void,
  ) {}

  async build(): Promise<BuiltHistory> {
    this.ends = await findUncertainEnds(this.files, 0n, this.lastZxid);
    for (const file of this.files.snapshots) {
      const isPassed = this.count > 0 && file.zxid <= this.zxid;
      const isDropped = commitOf(this.ends, file.zxid) === 'dropped';
      const base = isPassed || isDropped || file.zxid > this.lastZxid ? null : await readable(file);
      if (base === null || base.zxid > this.lastZxid) continue;
      if (base.zxid >= (this.files.logs[0]?.zxid ?? 0n) && this.beginsEmpty(base.database.tree))
        this.addFrom(emptyBase());
      if (this.count > 0 && base.zxid <= this.zxid) continue;
      this.addWithoutBase(base.zxid, base.database.tree);
      this.addFrom(base);
    }
    if (this.files.snapshots.length === 0 && this.beginsEmpty(null)) this.addFrom(emptyBase());
    this.addWithoutBase(this.lastZxid, null);
    this.writer?.flush(this.lastZxid, this.timeMs);
    this.writer?.close();
    const passed = this.ends.filter(({ to }) => to <= this.lastZxid);
    return { transactions: this.count, notes: passed.flatMap(droppedNotes) };
  }

  /** Whether nothing was added yet, and the logs begin with an empty tree. An older znode in `later` disproves that. */
  private beginsEmpty(later: DataTree | null): boolean {
    const first = this.files.logs[0]?.zxid ?? 0n;
    if (this.count > 0 || !isFirstEver(first)) return false;
    for (const slot of later?.nodes.walk() ?? []) {
      const czxid = later!.nodes.getLong(slot, column.czxid);
      if (czxid > 0n && czxid < first) return false;
    }
    return true;
  }

  /** A leader can skip a single zxid. A snapshot inside a jump proves that transactions are missing. */
  private isGap({ last, next, isAfterDamage }: LogJump): boolean {
    const isInside = ({ zxid }: DataFile): boolean => zxid > last && zxid < next && zxidCounter(zxid) !== 0n;
    return isAfterDamage || skippedBetween(last, next) > 1n || this.files.snapshots.some(isInside);
  }

  /** Whether the history so far may have changes that the state before `zxid` lacks. */
  private isAfterUncertain(zxid: bigint): boolean {
    return this.ends.some(
      ({ firstChange, to }) =>
        firstChange !== null && firstChange <= this.zxid && this.zxid <= to && to < zxid,
    );
  }

  /** Stops at a gap, and after an epoch whose end is not certain. */
  private addFrom(base: BaseTree): void {
    const changes = new TreeChanges(base.database);
    const isAfterGap = this.count > 0 && this.zxid < base.zxid && zxidCounter(base.zxid) !== 0n;
    let isFirst = true;
    readLogs(this.files.logs, base.zxid, (txn, jump) => {
      if (txn.zxid > this.lastZxid || (jump !== null && this.isGap(jump))) return false;
      if (commitOf(this.ends, txn.zxid) === 'dropped') return false;
      const isAfterUncertain = this.isAfterUncertain(txn.zxid);
      if (isAfterUncertain && base.zxid <= this.zxid) return false;
      changes.isFuzzy = txn.zxid <= base.endZxid;
      this.add(txn, changes.apply(txn, txn.timeMs), isAfterUncertain || (isFirst && isAfterGap));
      isFirst = false;
      return true;
    });
  }

  /** The scratch tree has the znodes that these transactions create. */
  private addWithoutBase(limit: bigint, later: DataTree | null): void {
    const scratch = (): TreeChanges =>
      Object.assign(new TreeChanges(emptyBase().database), { isFuzzy: true });
    let changes = scratch();
    if (this.zxid >= limit) return;
    readLogs(this.files.logs, this.zxid, (txn, jump) => {
      if (txn.zxid > limit) return false;
      if (commitOf(this.ends, txn.zxid) === 'dropped') return true;
      const isGap = this.count > 0 && jump !== null && (this.isGap(jump) || this.isAfterUncertain(txn.zxid));
      if (isGap) changes = scratch();
      const drafts = changes.apply(txn, txn.timeMs).map((change) => completed(change, later));
      this.add(txn, drafts, isGap);
      return true;
    });
  }

  private add(txn: Txn, changes: readonly ChangeDraft[], isAfterGap: boolean): void {
    const sinceMs = this.timeMs;
    const atMs = knownTime(txn.timeMs) ?? sinceMs;
    this.timeMs = Math.max(sinceMs, atMs);
    const writer = (this.writer ??= this.open());
    if (isAfterGap) {
      this.sessions.forget();
      const origin = { atMs, sinceMs, zxid: 0n, session: 0n };
      writer.add({ kind: 'gap', path: '/', ...origin, before: undefined, after: null });
    }
    this.sessions.add(txn, atMs, changes.length > 0);
    for (const change of changes) writer.add(atMs === change.atMs ? change : { ...change, atMs });
    this.zxid = txn.zxid;
    this.count += 1;
    if (!writer.isLarge) return;
    writer.flush(this.zxid, this.timeMs);
    writer.maintain();
    this.onProgress(this.count);
  }

  /** The first flush sets the start of the history. */
  private open(): HistoryWriter {
    const writer = new HistoryWriter(this.folder, bounds, () => this.timeMs);
    for (const { from, to } of this.ends)
      writer.note({ kind: 'uncertain', key: String(from), fromMs: null, toMs: null, detail: String(to) });
    writer.flush(this.zxid, this.timeMs);
    return writer;
  }
}

async function readable(file: DataFile): Promise<BaseTree | null> {
  try {
    return await loadBase(file, false, {});
  } catch (error) {
    if (error instanceof SnapshotDamage) return null;
    throw error;
  }
}

export function buildHistory(...parts: ConstructorParameters<typeof HistoryBuilder>): Promise<BuiltHistory> {
  return new HistoryBuilder(...parts).build();
}
