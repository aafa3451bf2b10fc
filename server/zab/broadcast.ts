import { assert } from '@/lib/base/assert';
import { putLong } from '@/lib/base/ints';
import type { JuteWriter } from '@/lib/jute/writer';
import type { ServerId } from '@/server/quorum/contract';
import type { LoggedTxn, ZabStorage } from './contract';
import type { History } from './history';
import { Informs } from './informs';
import type { LearnerHandler } from './learner-handler';
import { Outbox } from './outbox';
import { longBytes, packetTypes, writePacket } from './quorum-packet';

/**
 * A leader's broadcast stream: proposals and commits for followers, and informs for observers. One buffer per kind
 * collects an event's packets, and is sent to all links at once. To preserve the order, flush before sending a packet
 * to a single link.
 */
export class Broadcast {
  /** The last zxid proposed, or the epoch's zxid with counter 0. */
  lastProposed = 0n;
  /** Proposal sizes in bytes, or −1 before the first. */
  readonly proposalBytes = { last: -1, min: -1, max: -1 };
  private readonly toFollowers = new Outbox();
  /** The writer of the current proposal. */
  private proposal = this.toFollowers.next();
  private readonly informs = new Informs();
  private packets = 0;
  private proposalStart = -1;

  constructor(
    private readonly history: History,
    private readonly log: ZabStorage['log'],
    private readonly handlers: ReadonlySet<LearnerHandler>,
  ) {}

  /** Puts the learner into its stream. No unflushed packet may be pending, because the learner would receive it. */
  join(handler: LearnerHandler): void {
    handler.isForwarding = !handler.isObserver && !handler.isSendingSnapshot;
    if (handler.isForwarding) this.informs.leave(handler);
    else this.informs.join(handler);
  }

  leave(handler: LearnerHandler): void {
    this.informs.leave(handler);
  }

  /** Begins a proposal. The payload is written in place, and `end` seals, logs and sends it. */
  begin(): JuteWriter {
    assert(this.proposalStart < 0, 'a proposal was begun before the last one was ended');
    const writer = (this.proposal = this.toFollowers.next());
    this.proposalStart = writer.size;
    writer.int(packetTypes.PROPOSAL);
    writer.reserve(proposalHeadBytes - 4);
    return writer;
  }

  end(zxid: bigint): void {
    assert(zxid > this.lastProposed, 'a proposal out of order');
    const writer = this.proposal;
    const payloadStart = this.proposalStart + proposalHeadBytes;
    const payloadEnd = writer.size;
    putLong(writer.target, this.proposalStart + 4, zxid);
    writer.patchInt(this.proposalStart + 12, payloadEnd - payloadStart);
    writer.int(-1);
    const payload = writer.target.subarray(payloadStart, payloadEnd);
    this.log.begin().raw(payload);
    this.log.end(zxid);
    // These bytes are never overwritten, so the history may keep a view of them.
    this.history.appended({ zxid, payload });
    this.lastProposed = zxid;
    this.packets += 1;
    this.measure(payloadEnd - payloadStart);
    this.proposalStart = -1;
  }

  private measure(bytes: number): void {
    const { proposalBytes } = this;
    proposalBytes.last = bytes;
    if (proposalBytes.min < 0 || bytes < proposalBytes.min) proposalBytes.min = bytes;
    if (bytes > proposalBytes.max) proposalBytes.max = bytes;
  }

  commit(txn: LoggedTxn): void {
    writePacket(this.toFollowers.next(), packetTypes.COMMIT, txn.zxid);
    this.packets += 1;
    this.informs.commit(txn);
  }

  /** Commits a reconfig, and names the leader of the new config. */
  activate(txn: LoggedTxn, designatedLeader: ServerId): void {
    const id = longBytes(BigInt(designatedLeader));
    writePacket(this.toFollowers.next(), packetTypes.COMMITANDACTIVATE, txn.zxid, id);
    this.packets += 1;
    this.informs.activate(txn, designatedLeader);
  }

  /** Sends the proposals and commits since the last flush. */
  flush(nowMs: number): void {
    if (!this.toFollowers.isEmpty) this.sendToFollowers(nowMs);
    this.informs.flush(nowMs);
  }

  private sendToFollowers(nowMs: number): void {
    assert(this.proposalStart < 0, 'a flush came in the middle of a proposal');
    const pieces = this.toFollowers.take();
    const { packets } = this;
    this.packets = 0;
    const needsAck = this.history.uncommitted.size > 0;
    for (const handler of this.handlers) {
      if (!handler.isForwarding) continue;
      handler.sendAll(pieces, nowMs, packets);
      if (needsAck && handler.awaited === null && handler.acked < this.lastProposed)
        handler.awaited = { zxid: this.lastProposed, sinceMs: nowMs };
    }
  }
}

/** `int type, long zxid, int length`. */
const proposalHeadBytes = 16;
