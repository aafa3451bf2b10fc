import { Fifo } from '@/lib/base/fifo';
import { getLong } from '@/lib/base/ints';
import { formatZxid } from '@/lib/protocol/zxid';
import { follows, type History } from './history';
import type { QuorumPacket } from './quorum-packet';
import { txnHeaderBytes } from './reconfig-txn';

/** Where a transaction comes from: the leader's files and memory, its stream behind a snapshot, or its stream. */
export type Origin = 'history' | 'behind snapshot' | 'stream';

/**
 * What a learner logs of its leader's history, and which proposals it has to acknowledge.
 *
 * A leader of Apache's gives a zxid to a request that it then cannot make a transaction of, and goes on with the next one.
 * Its stream leaves out nothing else. Its files may also lack what only a snapshot had.
 */
export class FollowedLog {
  /** The leader's history leaves out zxids, and perhaps transactions. */
  hasGap = false;
  /** Logged and not acknowledged. */
  private readonly owed = new Fifo<bigint>();
  /** Null before NEWLEADER is acknowledged, which stands for all that came before it. */
  private ackedTo: bigint | null = null;

  constructor(
    private readonly history: History,
    /** Observers acknowledge nothing. */
    private readonly isObserver: boolean,
    private readonly warn: (sentence: string) => void,
  ) {}

  /** Logs a transaction; returns why it cannot, or null. */
  append({ zxid, data }: QuorumPacket, origin: Origin): string | null {
    const { history } = this;
    if (data === null || data.length < txnHeaderBytes)
      return `the leader proposed ${formatZxid(zxid)} without a transaction`;
    const inside = getLong(data, 12);
    if (inside !== zxid) return `the leader proposed ${formatZxid(inside)} as ${formatZxid(zxid)}`;
    // Apache's leader begins the stream first, and the snapshot has what was committed until then.
    if (origin === 'behind snapshot' && zxid <= history.lastLogged) return null;
    if (!follows(history.lastLogged, zxid)) {
      const [last, next] = [history.lastLogged, zxid].map(formatZxid);
      if (zxid <= history.lastLogged) return `the leader proposed ${next}, which does not follow ${last}`;
      if (origin === 'history') this.hasGap = true;
      else this.warn(`The leader skipped the zxids between ${last} and ${next}. No transaction is missing.`);
    }
    history.append({ zxid, payload: data });
    if (!this.isObserver) this.owed.push(zxid);
    return null;
  }

  acknowledgedTo(zxid: bigint): void {
    this.ackedTo = zxid;
  }

  /** Whose ACKs are due now that the log is on disk up to `synced`, in order. */
  due(synced: bigint): readonly bigint[] {
    const { owed, ackedTo } = this;
    const zxids: bigint[] = [];
    if (ackedTo === null) return zxids;
    for (let zxid = owed.at(0); zxid !== undefined && zxid <= synced; zxid = owed.at(0)) {
      owed.shift();
      if (zxid > ackedTo) zxids.push(zxid);
    }
    return zxids;
  }
}
