import { formatZxid } from '@/lib/protocol/zxid';
import type { LearnerHost, LoggedTxn } from './contract';
import type { History } from './history';

/** Applies the leader's commits on a learner, in log order. */
export class LearnerCommits {
  /** During synchronization: the zxid up to which the leader's history is committed. */
  private committedTo = 0n;

  constructor(
    private readonly history: History,
    private readonly host: Pick<LearnerHost, 'commit'>,
  ) {}

  get zxid(): bigint {
    return this.committedTo;
  }

  /** The learner's history up to `zxid` is committed, and the sync starts after it. */
  beginAt(zxid: bigint): void {
    this.committedTo = zxid;
  }

  /** Records a commit, to be applied once the learner may serve. Returns an error message, or null. */
  note(zxid: bigint): string | null {
    if (zxid > this.history.lastLogged)
      return `the leader committed ${formatZxid(zxid)}, which it has not proposed`;
    if (zxid > this.committedTo) this.committedTo = zxid;
    return null;
  }

  /** Finds a transaction that is logged but not applied yet. */
  uncommitted(zxid: bigint): LoggedTxn | null {
    for (const txn of this.history.uncommitted) if (txn.zxid === zxid) return txn;
    return null;
  }

  /** Applies the oldest recorded commit. Returns false if there is none. */
  applyRecorded(nowMs: number): boolean {
    const oldest = this.history.uncommitted.at(0);
    if (oldest === undefined || oldest.zxid > this.committedTo) return false;
    this.applyNext(nowMs);
    return true;
  }

  /** Applies one transaction and returns it. Returns null if it is already applied, or an error message. */
  apply(zxid: bigint, nowMs: number): LoggedTxn | string | null {
    const { history } = this;
    // The state was restored from disk after the proposal, so it already has the transaction.
    if (zxid <= history.lastCommitted) return null;
    const oldest = history.uncommitted.at(0);
    if (oldest?.zxid === zxid) return this.applyNext(nowMs);
    const expected = oldest === undefined ? 'nothing is proposed' : `${formatZxid(oldest.zxid)} is next`;
    return `the leader committed ${formatZxid(zxid)}, but ${expected}`;
  }

  private applyNext(nowMs: number): LoggedTxn {
    const txn = this.history.commit();
    this.host.commit(txn.zxid, txn.payload, nowMs);
    return txn;
  }
}
