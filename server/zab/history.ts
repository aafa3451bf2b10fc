import { detachedBytes } from '@/lib/protocol/detached-bytes';
import { assert } from '@/lib/base/assert';
import { Fifo } from '@/lib/base/fifo';
import { zxidCounter, zxidEpoch } from '@/lib/protocol/zxid';
import type { LoggedTxn, ZabStorage } from './contract';

const compactedBytesMax = 8 * 1024;

/**
 * The transactions that a member has logged, and how far they are known to be committed. It outlives roles: uncommitted
 * transactions (the tail) wait in memory until a leader commits or truncates them. They are not applied before that,
 * except those that recovery found and those that a leader had to put into a snapshot. So a TRUNC usually only has to
 * shorten the log. (Apache applies its tail when a role ends, and reloads to undo it.)
 */
export class History {
  /** The last zxid appended. Elections and leaders compare members by it. */
  lastLogged: bigint;
  /** The last transaction on disk. */
  lastSynced: bigint;
  /** The last transaction returned by `commit`, or restored. */
  lastCommitted: bigint;
  private readonly tail = new Fifo<LoggedTxn>();
  private readonly unsynced = new Fifo<bigint>();
  private readonly committed = new Fifo<{ readonly zxid: bigint; payload: Buffer }>();
  private changes = 0;
  private readonly waiting: (() => void)[] = [];

  constructor(
    private readonly log: ZabStorage['log'],
    /** The last zxid that recovery found. As in Apache, everything up to it counts as committed here. */
    recovered: bigint,
    /** The number of committed transactions kept for DIFFs (commitLogCount, 500). */
    private readonly committedMax: number,
  ) {
    this.lastLogged = this.lastSynced = this.lastCommitted = recovered;
  }

  /** Caches a committed transaction, in order. Skips duplicates, which a recovery after a TRUNC produces. */
  remember(txn: LoggedTxn): void {
    if (txn.zxid <= (this.committed.last?.zxid ?? -1n)) return;
    this.committed.push(txn);
    if (this.committed.size > this.committedMax) this.committed.shift();
  }

  /**
   * Copies small cached transactions out of the buffers that they arrived in. On a quiet member, each would keep its own
   * 64 KiB alive. This runs on a tick, because a busy member drops most transactions before a copy would pay.
   */
  compact(): void {
    for (const txn of this.committed) {
      const { length, buffer } = txn.payload;
      if (length <= compactedBytesMax && buffer.byteLength > length) txn.payload = detachedBytes(txn.payload);
    }
  }

  append(txn: LoggedTxn): void {
    this.log.begin().raw(txn.payload);
    this.log.end(txn.zxid);
    this.appended(txn);
  }

  /** Like `append`, for a transaction that the caller has already written to the log. */
  appended(txn: LoggedTxn): void {
    assert(txn.zxid > this.lastLogged, 'a transaction was logged after a later one');
    this.tail.push(txn);
    this.unsynced.push(txn.zxid);
    this.lastLogged = txn.zxid;
  }

  /** The oldest `count` unsynced entries are now on disk. */
  synced(count: number): void {
    for (let left = count; left > 0; left -= 1) {
      const zxid = this.unsynced.shift();
      assert(zxid !== undefined, 'the log synced an entry that was never appended');
      this.lastSynced = zxid;
    }
  }

  /** The logged but uncommitted transactions, oldest first. */
  get uncommitted(): Fifo<LoggedTxn> {
    return this.tail;
  }

  /** Commits the oldest uncommitted transaction, and returns it to be applied. */
  commit(): LoggedTxn {
    const txn = this.tail.shift();
    assert(txn !== undefined, 'a commit came with nothing left to commit');
    this.lastCommitted = txn.zxid;
    this.remember(txn);
    return txn;
  }

  /** The cached committed transactions, oldest first, without gaps up to `lastCommitted`. */
  get recent(): Fifo<LoggedTxn> {
    return this.committed;
  }

  /**
   * Marks the start of a change that replaces the history on disk or in the tree. Until the returned function is
   * called, this member must not report its history, even if the role that began the change ends.
   */
  beginChange(): () => void {
    this.changes += 1;
    return () => {
      this.changes -= 1;
      if (this.changes > 0) return;
      for (const done of this.waiting.splice(0)) done();
    };
  }

  /** Calls `done`, possibly at once, when no change from `beginChange` is in progress. */
  whenSettled(done: () => void): void {
    if (this.changes > 0) this.waiting.push(done);
    else done();
  }

  /**
   * Drops everything after `zxid`, once storage has truncated the log. Nothing may be unsynced. If storage has also
   * reloaded the tree, the remaining tail is already applied.
   */
  truncate(zxid: bigint, isReloaded: boolean): void {
    assert(this.unsynced.size === 0, 'the log was truncated while it was being written');
    while ((this.tail.last?.zxid ?? zxid) > zxid) this.tail.pop();
    while ((this.committed.last?.zxid ?? zxid) > zxid) this.committed.pop();
    this.lastLogged = this.lastSynced = zxid;
    if (this.lastCommitted > zxid) this.lastCommitted = zxid;
    while (isReloaded && this.tail.size > 0) this.commit();
  }

  /** A snapshot at `zxid` has replaced the whole history. */
  replaced(zxid: bigint): void {
    assert(this.unsynced.size === 0, 'the state was replaced while the log was being written');
    this.tail.clear();
    this.committed.clear();
    this.lastLogged = this.lastSynced = this.lastCommitted = zxid;
  }
}

/** Whether `next` directly follows `last`: it has the next counter, or it is the first zxid of a later epoch. */
export function follows(last: bigint, next: bigint): boolean {
  if (next === last + 1n) return true;
  return zxidEpoch(next) > zxidEpoch(last) && zxidCounter(next) === 1n;
}
