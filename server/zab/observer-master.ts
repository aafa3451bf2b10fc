import { JuteReader } from '@/lib/jute/reader';
import { ops } from '@/lib/protocol/ops';
import { epochOf, formatZxid } from '@/lib/protocol/zxid';
import type { QuorumConfig, ServerId } from '@/server/quorum/contract';
import type { SyncOffer } from './learner-sync';
import type { LoggedTxn } from './contract';
import { Informs } from './informs';
import type { LearnerHandler } from './learner-handler';
import { readForwarded, readTouched } from './learner-requests';
import { LearnerMaster, type LearnerRequestHandler } from './learner-master';
import type { MasterOptions } from './options';
import { packetBytes, packetTypes, revalidatedBytes, type QuorumPacket } from './quorum-packet';
import type { Registration } from './registration';
import type { Upstream } from './upstream';

/**
 * A follower that serves observers in place of the leader (Apache's ObserverMaster). It synchronizes them with its
 * applied state, informs them of every commit, and forwards their clients' requests. The leader sees their sessions as
 * the follower's own. It exists as long as the follower follows one leader.
 */

export interface ObserverMasterOptions extends MasterOptions {
  readonly epoch: number;
  readonly upstream: Upstream;
  readonly config: () => QuorumConfig;
}

export class ObserverMaster extends LearnerMaster<ObserverMasterOptions> {
  protected readonly stream = new Informs();
  protected readonly requestHandler: LearnerRequestHandler;
  protected readonly isServing = true;
  protected isEnded = false;

  constructor(options: ObserverMasterOptions) {
    super(options);
    this.requestHandler = new Relay(options.upstream, () => this.flush());
  }

  override get epoch(): number {
    return this.options.epoch;
  }

  override get lastProposed(): bigint {
    return this.lastCommitted;
  }

  protected override get configVersion(): bigint {
    return this.options.config().version;
  }

  protected override refusal({ isObserver }: Registration): string | null {
    return isObserver ? null : 'it is a follower, but an observer master accepts only observers';
  }

  protected override registered(handler: LearnerHandler): void {
    this.offerEpoch(handler);
  }

  /**
   * There is nothing to wait for, because a quorum has already accepted the epoch. Everything that an observer has from
   * this epoch is committed, so one that is ahead of this follower must not lose it. Apache's TRUNC would remove it,
   * and may even go back before the observer's only snapshot. The rejected observer retries, or finds a follower that
   * is further ahead.
   */
  protected override onAckEpoch(handler: LearnerHandler): void {
    const { peerZxid } = handler;
    if (epochOf(peerZxid) === this.epoch && peerZxid > this.lastCommitted)
      return this.refuse(
        handler,
        `it is ahead of this follower, at ${formatZxid(peerZxid)} and not ${formatZxid(this.lastCommitted)}`,
      );
    this.synchronize(handler);
  }

  protected override syncOffer(): SyncOffer {
    const { epoch, config } = this.options;
    return { epoch, config: config(), inheritTail: null };
  }

  protected override learnerSynced(): void {}

  protected override proposalAcknowledged(handler: LearnerHandler): void {
    this.refuse(handler, 'observers acknowledge no transactions');
  }

  protected override departed(): void {}

  override chunkDone(): void {}

  /** Called after the follower has applied the transaction. */
  committed(txn: LoggedTxn): void {
    this.stream.commit(txn);
  }

  /** Like `committed`, for a reconfig after which `designatedLeader` leads. */
  activated(txn: LoggedTxn, designatedLeader: ServerId): void {
    this.stream.activate(txn, designatedLeader);
  }

  override flush(): void {
    this.stream.flush(this.nowMs);
  }

  /** Called twice per tick. */
  tick(nowMs: number): void {
    this.nowMs = nowMs;
    this.checkLimits();
    this.pingAll();
  }

  /** Disconnects all observers, which then look for another master. */
  close(reason: string): void {
    if (this.isEnded) return;
    this.flush();
    this.isEnded = true;
    this.closeAll(reason);
  }
}

/** Forwards observers' client requests. It parses them first, so the follower never sends a malformed one as its own. */
class Relay implements LearnerRequestHandler {
  constructor(
    private readonly upstream: Upstream,
    /** Sends the buffered commits, which must precede a reply. */
    private readonly flush: () => void,
  ) {}

  touched(_handler: LearnerHandler, data: Buffer | null): void {
    for (const [sessionId, timeoutMs] of readTouched(data)) this.upstream.touched(sessionId, timeoutMs);
  }

  revalidate(handler: LearnerHandler, data: Buffer | null): void {
    const reader = new JuteReader(data ?? Buffer.alloc(0));
    const sessionId = reader.long();
    this.upstream.revalidate(sessionId, reader.int(), (valid, nowMs) => {
      this.answer(
        handler,
        packetBytes(packetTypes.REVALIDATE, -1n, revalidatedBytes(sessionId, valid)),
        nowMs,
      );
    });
  }

  requested(handler: LearnerHandler, packet: QuorumPacket): void {
    const request = readForwarded(packet);
    if (request.type !== ops.sync.code) return this.upstream.request(request);
    this.upstream.sync(request, (nowMs) => this.answer(handler, packetBytes(packetTypes.SYNC, 0n), nowMs));
  }

  private answer(handler: LearnerHandler, bytes: Buffer, nowMs: number): void {
    this.flush();
    handler.send(bytes, nowMs);
  }
}
