import { withPhrase } from '@/lib/base/with-phrase';
import { epochOf, formatZxid, makeZxid, zxidCounter } from '@/lib/protocol/zxid';
import { endOfSync, planLearnerSync, sendTxns, type SyncOffer } from './learner-sync';
import type { LoggedTxn, PeerLink } from './contract';
import { LearnerHandler, type HandlerEvents } from './learner-handler';
import type { MasterOptions } from './options';
import { handlerPhrases } from './phrases';
import {
  describePacket,
  intBytes,
  packetBytes,
  packetTypes,
  protocolVersion,
  type QuorumPacket,
} from './quorum-packet';
import { laterConfig, readRegistration, type Registration } from './registration';
import { sendSnapshot } from './snapshot-stream';
import type { SyncPlan, TxnPlan } from './sync-choice';

/**
 * The base of a leader and an observer master (Apache's LearnerMaster and LearnerHandler). Learners register, receive
 * the epoch, are synchronized, and then exchange packets until they disconnect. The subclass decides which learners to
 * accept, and how to handle their requests and acknowledgements.
 */

/** Handles the packets that learners send on behalf of their clients. */
export interface LearnerRequestHandler {
  /** Handles the reply to a PING, which lists the learner's active sessions. */
  touched(handler: LearnerHandler, data: Buffer | null, nowMs: number): void;
  revalidate(handler: LearnerHandler, data: Buffer | null, nowMs: number): void;
  requested(handler: LearnerHandler, packet: QuorumPacket, nowMs: number): void;
}

export abstract class LearnerMaster<Options extends MasterOptions> implements HandlerEvents {
  readonly handlers = new Set<LearnerHandler>();
  protected nowMs: number;
  private nextAnonId = -1;

  protected constructor(protected readonly options: Options) {
    this.nowMs = options.nowMs;
  }

  /** The proposed epoch, or null before it is chosen. */
  abstract get epoch(): number | null;
  /** The zxid to send in a PING. */
  abstract get lastProposed(): bigint;
  /** Whether synced learners may serve clients. */
  protected abstract readonly isServing: boolean;
  protected abstract readonly isEnded: boolean;
  /** The version of the newest known config. */
  protected abstract readonly configVersion: bigint;
  protected abstract readonly stream: {
    join(handler: LearnerHandler): void;
    leave(handler: LearnerHandler): void;
  };
  protected abstract readonly requestHandler: LearnerRequestHandler;

  /** Returns the reason to reject a learner, or null. */
  protected abstract refusal(registration: Registration): string | null;
  /** A learner has identified itself. It must be offered the epoch once that is chosen. */
  protected abstract registered(handler: LearnerHandler, acceptedEpoch: number): void;
  /** A learner has sent ACKEPOCH. `currentEpoch` is −1 if it had already accepted this epoch. */
  protected abstract onAckEpoch(handler: LearnerHandler, currentEpoch: number): void;
  protected abstract syncOffer(): SyncOffer;
  /** A learner has acknowledged NEWLEADER before this server is serving. */
  protected abstract learnerSynced(handler: LearnerHandler): void;
  protected abstract proposalAcknowledged(handler: LearnerHandler, zxid: bigint): void;
  /** A learner has disconnected, and no new connection has replaced it. */
  protected abstract departed(handler: LearnerHandler): void;
  abstract chunkDone(nowMs: number): void;
  /** Sends the buffered broadcast packets. Called at the end of every event. */
  abstract flush(): void;

  get lastCommitted(): bigint {
    return this.options.history.lastCommitted;
  }

  // Connections.

  connected(link: PeerLink, nowMs: number): LearnerHandler {
    const handler = new LearnerHandler(link, this, this.options, nowMs);
    this.handlers.add(handler);
    return handler;
  }

  lost(handler: LearnerHandler, reason: string): void {
    if (!handler.hasJoined || this.isEnded) return;
    const goodbye = handlerPhrases.goodbye(handler.link.remote);
    this.options.logLoss?.(
      'GOODBYE',
      `${goodbye} The connection of ${handler.describe()} is lost: ${reason}.`,
    );
  }

  disconnected(handler: LearnerHandler, nowMs: number): void {
    this.nowMs = nowMs;
    this.handlers.delete(handler);
    this.stream.leave(handler);
    // Another connection of the same server may have taken over.
    if ([...this.handlers].some((other) => other.serverId === handler.serverId)) return;
    this.departed(handler);
  }

  malformed(handler: LearnerHandler, reason: string, nowMs: number): void {
    this.nowMs = nowMs;
    // Before that, the limit is far below jute.maxbuffer.
    this.refuse(handler, reason, handler.phase === 'synced' ? handlerPhrases.malformed(reason) : undefined);
  }

  protected refuse(handler: LearnerHandler, reason: string, phrase?: string): void {
    const goodbye = handler.hasJoined ? handlerPhrases.goodbye(handler.link.remote) : undefined;
    const sentence = `The connection of ${handler.describe()} is closed: ${reason}.`;
    this.options.warn(withPhrase(phrase, withPhrase(goodbye, sentence)));
    handler.close(reason, this.nowMs);
  }

  packet(handler: LearnerHandler, packet: QuorumPacket, nowMs: number): void {
    this.nowMs = nowMs;
    if (this.isEnded) return;
    switch (handler.phase) {
      case 'new':
        return this.register(handler, packet);
      case 'discovery':
        return this.epochAcknowledged(handler, packet);
      case 'synchronization':
      case 'synced':
        return this.handleLearnerPacket(handler, packet);
      default:
        this.refuse(handler, `${describePacket(packet)} was not expected in this phase`);
    }
  }

  // Discovery.

  private register(handler: LearnerHandler, packet: QuorumPacket): void {
    const { serverId, settings } = this.options;
    const configVersion = settings.reconfigEnabled ? this.configVersion : null;
    const registration = readRegistration(packet, { serverId, configVersion });
    if (typeof registration === 'string')
      return this.refuse(
        handler,
        registration,
        registration.startsWith(laterConfig) ? handlerPhrases.ahead : undefined,
      );
    const refusal = this.refusal(registration);
    if (refusal !== null) return this.refuse(handler, refusal);
    handler.serverId = registration.serverId ?? this.nextAnonId--;
    handler.isObserver = registration.isObserver;
    handler.protocolVersion = registration.protocolVersion;
    if (!this.replaceOlder(handler)) return;
    handler.phase = 'registered';
    this.registered(handler, epochOf(packet.zxid));
  }

  /**
   * A reconnecting server replaces its old connection, unless that one is alive. A server sends packets twice per tick,
   * so two live connections mean a duplicate id, and the first one stays.
   */
  private replaceOlder(handler: LearnerHandler): boolean {
    const { tickTimeMs } = this.options.settings;
    for (const other of this.handlers) {
      if (other === handler || other.serverId !== handler.serverId) continue;
      if (other.phase === 'synced' && this.nowMs - other.lastSeenMs <= tickTimeMs) {
        this.refuse(handler, `that server is connected from ${other.link.remote}`);
        return false;
      }
      this.refuse(other, 'the same server connected again');
    }
    return true;
  }

  protected offerEpoch(handler: LearnerHandler): void {
    handler.phase = 'discovery';
    const bytes = packetBytes(packetTypes.LEADERINFO, this.epochStart, this.leaderInfo());
    handler.send(bytes, this.nowMs);
  }

  protected leaderInfo(): Buffer {
    return intBytes(protocolVersion);
  }

  private get epochStart(): bigint {
    return makeZxid(BigInt(this.epoch!), 0n);
  }

  private epochAcknowledged(handler: LearnerHandler, packet: QuorumPacket): void {
    if (packet.type !== packetTypes.ACKEPOCH || packet.data?.length !== 4)
      return this.refuse(handler, `${describePacket(packet)} came instead of ACKEPOCH`);
    handler.peerZxid = packet.zxid;
    handler.phase = 'elected';
    this.onAckEpoch(handler, packet.data.readInt32BE(0));
  }

  // Synchronization.

  protected synchronize(handler: LearnerHandler): void {
    const { options } = this;
    // Everything broadcast so far is in the history to be sent. Later packets follow it.
    this.flush();
    const source = this.syncOffer();
    const plan = planLearnerSync(handler, source, options);
    if (plan.mode === 'SNAP') return this.sendSnap(handler);
    if (!this.admit(handler, plan.mode)) return;
    handler.send(endOfSync(handler, source, options), this.nowMs);
    if (plan.logUpTo === undefined) this.sendDiff(handler, plan, []);
    else this.readLog(handler, plan, plan.logUpTo);
  }

  /** From now on, the broadcast is queued behind the sync. Returns false if the learner is refused. */
  private admit(handler: LearnerHandler, mode: SyncPlan['mode']): boolean {
    const refusal = this.syncLimitRefusal(handler, mode, this.active(mode));
    if (refusal !== null) {
      this.refuse(handler, refusal);
      return false;
    }
    handler.phase = 'synchronization';
    handler.syncMode = mode;
    handler.holdBack(this.options.heldBackBytesMax);
    this.stream.join(handler);
    return true;
  }

  private report(handler: LearnerHandler, mode: SyncPlan['mode'], sentence: string): void {
    const { meter, logSync } = this.options;
    meter?.synchronizing(mode, this.active(mode));
    logSync?.(`Sending ${mode === 'SNAP' ? 'snapshot' : mode}`, sentence);
    logSync?.('is synchronized by', `${handler.describe()} is synchronized by ${mode}.`);
  }

  private readLog(handler: LearnerHandler, plan: TxnPlan, upTo: bigint): void {
    const { storage, settings } = this.options;
    const isCancelled = (): boolean => handler.readingSinceMs === null || handler.phase === 'closed';
    const bytesMax = Math.floor(settings.snapshotSizeFactor * storage.snapshotBytes);
    const request = { after: handler.peerZxid, upTo, bytesMax, txnBytesMax: settings.packetBytesMax };
    handler.readingSinceMs = this.nowMs;
    storage.readLog({ ...request, isCancelled }, (logged) => {
      if (isCancelled()) return;
      handler.readingSinceMs = null;
      if (logged === null) this.sendSnap(handler);
      else this.sendDiff(handler, plan, logged);
    });
  }

  /** A learner waits for initLimit. If the log files take a third of that, it gets a snapshot, which needs no disk. */
  private abandonSlowRead(handler: LearnerHandler): void {
    const { readingSinceMs } = handler;
    if (readingSinceMs === null || this.nowMs - readingSinceMs <= this.options.settings.initLimitMs / 3)
      return;
    this.options.warn(
      `Reading the log for ${handler.describe()} has taken ${Math.round(this.nowMs - readingSinceMs)} ms, so it gets a snapshot.`,
    );
    handler.readingSinceMs = null;
    this.sendSnap(handler);
  }

  private sendDiff(handler: LearnerHandler, plan: TxnPlan, logged: Iterable<LoggedTxn>): void {
    const { mode, zxid } = plan;
    this.report(handler, mode, `Sending ${mode} zxid=${formatZxid(zxid)} for peer sid: ${handler.serverId}`);
    sendTxns(handler, plan, logged);
  }

  /**
   * Everything that is committed during the transfer precedes NEWLEADER. At that packet, Apache's learners store their
   * tree as a snapshot with its digest, so it must no longer be fuzzy. Apache 3.9 compares digests even before that, and
   * so counts false mismatches after a full sync under writes, with any leader.
   */
  private sendSnap(handler: LearnerHandler): void {
    const { options, stream } = this;
    this.flush();
    if (!this.admit(handler, 'SNAP')) return;
    // A snapshot must not be older than what it replaces: a quorum may have relied on the learner for this tail.
    this.syncOffer().inheritTail?.();
    const cursor = options.state.beginSnapshot();
    const [peer, own] = [handler.peerZxid, cursor.zxid].map(formatZxid);
    this.report(handler, 'SNAP', `Sending snapshot last zxid of peer is ${peer}, zxid of leader is ${own}`);
    handler.sendAhead(packetBytes(packetTypes.SNAP, cursor.zxid));
    sendSnapshot(handler.link, cursor, () => {
      this.flush();
      handler.release();
      if (handler.phase === 'closed') return;
      stream.join(handler);
      handler.send(endOfSync(handler, this.syncOffer(), options), this.nowMs);
    });
  }

  /**
   * As in Apache, only observers are rejected and must retry, because the ensemble needs its followers. All learners
   * that are being synchronized count towards the limit.
   */
  private syncLimitRefusal(handler: LearnerHandler, mode: SyncPlan['mode'], active: number): string | null {
    if (!handler.isObserver) return null;
    const isSnap = mode === 'SNAP';
    const { maxConcurrentSnapSyncs, maxConcurrentDiffSyncs } = this.options.settings;
    const [key, max] = isSnap
      ? ['leader.maxConcurrentSnapSyncs', maxConcurrentSnapSyncs]
      : ['leader.maxConcurrentDiffSyncs', maxConcurrentDiffSyncs];
    return active < max ? null : `${active} learners are being synchronized, as many as ${key} allows`;
  }

  /** Counts the learners that are being synchronized in the same way: by snapshot, or by transactions. */
  private active(mode: SyncPlan['mode']): number {
    let active = 0;
    for (const { phase, syncMode } of this.handlers)
      if (phase === 'synchronization' && (syncMode === 'SNAP') === (mode === 'SNAP')) active += 1;
    return active;
  }

  private sendUpToDate(handler: LearnerHandler): void {
    this.flush();
    handler.send(packetBytes(packetTypes.UPTODATE, -1n), this.nowMs);
  }

  protected sendUpToDateToAll(): void {
    for (const handler of this.handlers) if (handler.phase === 'synced') this.sendUpToDate(handler);
  }

  // Broadcast.

  private handleLearnerPacket(handler: LearnerHandler, packet: QuorumPacket): void {
    switch (packet.type) {
      case packetTypes.ACK:
        if (zxidCounter(packet.zxid) === 0n) return this.newLeaderAcknowledged(handler, packet.zxid);
        return this.proposalAcknowledged(handler, packet.zxid);
      case packetTypes.PING:
        return this.requestHandler.touched(handler, packet.data, this.nowMs);
      case packetTypes.REVALIDATE:
        this.options.meter?.revalidated();
        return this.requestHandler.revalidate(handler, packet.data, this.nowMs);
      case packetTypes.REQUEST:
        if (this.isServing) return this.requestHandler.requested(handler, packet, this.nowMs);
        return this.refuse(handler, 'a request came before this leader serves');
      default:
        this.refuse(handler, `${describePacket(packet)} is not a valid packet from a learner`);
    }
  }

  private newLeaderAcknowledged(handler: LearnerHandler, zxid: bigint): void {
    if (handler.phase !== 'synchronization') return;
    if (zxid !== this.epochStart)
      return this.refuse(
        handler,
        `it acknowledges ${formatZxid(zxid)}, which is not the epoch it was offered`,
      );
    handler.phase = 'synced';
    if (handler.awaited !== null) handler.awaited = { zxid: handler.awaited.zxid, sinceMs: this.nowMs };
    if (this.isServing) this.sendUpToDate(handler);
    else this.learnerSynced(handler);
  }

  // Timers.

  protected checkLimits(): void {
    for (const handler of this.handlers) {
      const overdue = handler.overdue(this.options.settings, this.nowMs);
      if (overdue !== null) this.refuse(handler, overdue.reason, overdue.phrase);
      else this.abandonSlowRead(handler);
    }
  }

  protected pingAll(): void {
    this.flush();
    const ping = packetBytes(packetTypes.PING, this.lastProposed);
    for (const handler of this.handlers) {
      if (handler.phase === 'synced' || handler.phase === 'synchronization') handler.send(ping, this.nowMs);
    }
  }

  protected closeAll(reason: string): void {
    for (const handler of [...this.handlers]) handler.close(reason, this.nowMs);
  }
}
