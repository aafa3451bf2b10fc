import { Fifo } from '@/lib/base/fifo';
import { getLong } from '@/lib/base/ints';
import { formatZxid } from '@/lib/protocol/zxid';
import { follows, type History } from './history';
import type { QuorumPacket } from './quorum-packet';
import { txnHeaderBytes } from './reconfig-txn';

/** The source of a transaction: the leader's log or memory, its stream after a snapshot, or its normal stream. */
export type Origin = 'history' | 'behind snapshot' | 'stream';

/**
 * Logs the leader's proposals on a learner, and tracks which ones it must acknowledge.
 *
 * An Apache leader can assign a zxid to a request that it then cannot turn into a transaction, and continues with the
 * next zxid. Its stream has no other gaps. Its log files may also lack transactions that only a snapshot had.
 */
export class LearnerLog {
  /** The leader's history skips zxids, so transactions may be missing. */
  hasGap = false;
  private readonly unacknowledged = new Fifo<bigint>();
  /** Null until NEWLEADER is acknowledged. That ACK covers everything before it. */
  private ackedTo: bigint | null = null;

  constructor(
    private readonly history: History,
    /** Observers acknowledge nothing. */
    private readonly isObserver: boolean,
    private readonly warn: (sentence: string) => void,
  ) {}

  /** Logs a transaction. Returns an error message, or null. */
  append({ zxid, data }: QuorumPacket, origin: Origin): string | null {
    const { history } = this;
    if (data === null || data.length < txnHeaderBytes)
      return `the leader proposed ${formatZxid(zxid)} without a transaction`;
    const inside = getLong(data, 12);
    if (inside !== zxid) return `the leader proposed ${formatZxid(inside)} as ${formatZxid(zxid)}`;
    // Apache's leader starts the stream before the snapshot, so the snapshot may already contain this transaction.
    if (origin === 'behind snapshot' && zxid <= history.lastLogged) return null;
    if (!follows(history.lastLogged, zxid)) {
      const [last, next] = [history.lastLogged, zxid].map(formatZxid);
      if (zxid <= history.lastLogged) return `the leader proposed ${next}, which does not follow ${last}`;
      if (origin === 'history') this.hasGap = true;
      else this.warn(`The leader skipped the zxids between ${last} and ${next}. No transaction is missing.`);
    }
    history.append({ zxid, payload: data });
    if (!this.isObserver) this.unacknowledged.push(zxid);
    return null;
  }

  acknowledgedTo(zxid: bigint): void {
    this.ackedTo = zxid;
  }

  /** Returns the zxids to acknowledge, in order, now that the log is on disk up to `synced`. */
  due(synced: bigint): readonly bigint[] {
    const { unacknowledged, ackedTo } = this;
    const zxids: bigint[] = [];
    if (ackedTo === null) return zxids;
    for (let zxid = unacknowledged.at(0); zxid !== undefined && zxid <= synced; zxid = unacknowledged.at(0)) {
      unacknowledged.shift();
      if (zxid > ackedTo) zxids.push(zxid);
    }
    return zxids;
  }
}
