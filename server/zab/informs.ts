import type { ServerId } from '@/server/quorum/contract';
import type { LoggedTxn } from './contract';
import type { LearnerHandler } from './learner-handler';
import { Outbox } from './outbox';
import { longBytes, packetTypes, writePacket } from './quorum-packet';

/**
 * The stream of committed transactions to observers, and to followers that are receiving a snapshot. One buffer collects
 * an event's packets, and is sent to all of them at once. Nothing is written if there are none.
 */
export class Informs {
  private readonly out = new Outbox();
  private packets = 0;
  private readonly learners = new Set<LearnerHandler>();

  join(handler: LearnerHandler): void {
    this.learners.add(handler);
  }

  leave(handler: LearnerHandler): void {
    this.learners.delete(handler);
  }

  commit(txn: LoggedTxn): void {
    if (this.learners.size > 0) this.write(packetTypes.INFORM, txn.zxid, txn.payload);
  }

  /** Commits a reconfig, and names the leader of the new config. */
  activate(txn: LoggedTxn, designatedLeader: ServerId): void {
    if (this.learners.size === 0) return;
    const data = Buffer.concat([longBytes(BigInt(designatedLeader)), txn.payload]);
    this.write(packetTypes.INFORMANDACTIVATE, txn.zxid, data);
  }

  private write(type: number, zxid: bigint, data: Buffer): void {
    writePacket(this.out.next(), type, zxid, data);
    this.packets += 1;
  }

  flush(nowMs: number): void {
    if (this.out.isEmpty) return;
    const pieces = this.out.take();
    const { packets } = this;
    this.packets = 0;
    for (const handler of this.learners) handler.sendAll(pieces, nowMs, packets);
  }
}
