import type { ServerId } from '@/server/quorum/contract';
import type { LoggedTxn } from './contract';
import type { LearnerHandler } from './learner-handler';
import { Outbox } from './outbox';
import { longBytes, packetTypes, writePacket } from './quorum-packet';

/**
 * The stream of committed transactions to observers, from a leader or an observer master. One buffer collects an
 * event's packets, and is sent to all observers at once. Nothing is written if there are no observers.
 */
export class Informs {
  private readonly out = new Outbox();
  private packets = 0;
  private observers = 0;

  constructor(private readonly handlers: ReadonlySet<LearnerHandler>) {}

  join(handler: LearnerHandler): void {
    handler.isForwarding = true;
    this.observers += 1;
  }

  leave(handler: LearnerHandler): void {
    if (handler.isForwarding) this.observers -= 1;
  }

  commit(txn: LoggedTxn): void {
    if (this.observers > 0) this.write(packetTypes.INFORM, txn.zxid, txn.payload);
  }

  /** Commits a reconfig, and names the leader of the new config. */
  activate(txn: LoggedTxn, designatedLeader: ServerId): void {
    if (this.observers === 0) return;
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
    for (const handler of this.handlers)
      if (handler.isForwarding && handler.isObserver) handler.sendAll(pieces, nowMs, packets);
  }
}
