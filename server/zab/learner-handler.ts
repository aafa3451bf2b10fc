import { JuteError } from '@/lib/jute/error';
import type { ServerId } from '@/server/quorum/contract';
import type { LearnerRef, LinkHandler, PeerLink } from './contract';
import type { LearnerMeter, ZabSettings } from './options';
import { earlyDataBytesMax, PacketReader } from './packet-reader';
import { handlerPhrases } from './phrases';
import { packetTypes, type QuorumPacket } from './quorum-packet';
import type { SyncPlan } from './sync-choice';

/**
 * The state of one learner on its leader or observer master (Apache's LearnerHandler). While its snapshot or its
 * missing transactions are being read and sent, other packets for the learner wait in a bounded queue.
 */

export type HandlerPhase =
  /** Connected, but not identified yet. */
  | 'new'
  /** Identified, and waiting for the new epoch. */
  | 'registered'
  /** Has been sent the new epoch, and must acknowledge it. */
  | 'discovery'
  /** Has acknowledged the epoch, and waits until a quorum has. */
  | 'elected'
  /** Is being synchronized, and must acknowledge NEWLEADER. */
  | 'synchronization'
  /** Has the leader's history. It waits until a quorum has, and is then served. */
  | 'synced'
  | 'closed';

/** A learner with a larger backlog is disconnected. It then reconnects and synchronizes again. */
const backlogBytesMax = 256 << 20;

export interface HandlerEvents {
  packet(handler: LearnerHandler, packet: QuorumPacket, nowMs: number): void;
  /** All packets of a chunk were handled. */
  chunkDone(nowMs: number): void;
  /** The learner sent an invalid or forbidden packet. `handler` is still open. */
  malformed(handler: LearnerHandler, reason: string, nowMs: number): void;
  /** The link has failed, or the learner is too far behind. `disconnected` follows. */
  lost(handler: LearnerHandler, reason: string): void;
  disconnected(handler: LearnerHandler, nowMs: number): void;
}

export class LearnerHandler implements LinkHandler, LearnerRef {
  serverId: ServerId = Number.NaN;
  isObserver = false;
  phase: HandlerPhase = 'new';
  /** From its LearnerInfo. Versions below 0x10000 have no discovery phase. */
  protocolVersion = 0;
  /** Its last logged zxid, from ACKEPOCH. */
  peerZxid = 0n;
  /** All proposals up to this one are on its disk. */
  acked = -1n;
  /** Whether it receives proposals and commits. */
  isForwarding = false;
  lastSeenMs: number;
  /** The proposal whose ACK is awaited, and since when. Null if no ACK is due. */
  awaited: { readonly zxid: bigint; readonly sinceMs: number } | null = null;
  syncMode: SyncPlan['mode'] | null = null;
  /** Since when its missing transactions are being read from the log files, or null. */
  readingSinceMs: number | null = null;
  /** Counted since it connected, or since an operator reset the counters. */
  packetsReceived = 0;
  packetsSent = 0;
  requests = 0;
  private backlog: Buffer[] | null = null;
  private backlogBytes = 0;
  private heldBackBytesMax = 0;
  /** The packets sent since the queue was last empty, and the time of the first one. */
  private unsent = { packets: 0, sinceMs: 0 };
  private readonly packets: PacketReader;

  constructor(
    readonly link: PeerLink,
    private readonly events: HandlerEvents,
    private readonly options: {
      readonly settings: Pick<ZabSettings, 'packetBytesMax'>;
      readonly meter?: LearnerMeter;
    },
    readonly connectedMs: number,
  ) {
    this.lastSeenMs = connectedMs;
    this.packets = new PacketReader(earlyDataBytesMax);
  }

  bytes(chunk: Buffer, nowMs: number): void {
    if (this.phase === 'closed') return;
    this.lastSeenMs = nowMs;
    this.observeQueue(nowMs);
    this.packets.push(chunk);
    try {
      for (let packet = this.packets.next(); packet !== null; packet = this.packets.next()) {
        this.packetsReceived += 1;
        if (packet.type === packetTypes.REQUEST) this.requests += 1;
        this.events.packet(this, packet, nowMs);
        if (this.phase === 'synced') this.packets.dataBytesMax = this.options.settings.packetBytesMax;
        if ((this.phase as HandlerPhase) === 'closed' || this.link.yields?.()) break;
      }
    } catch (error) {
      if (!(error instanceof JuteError)) throw error;
      this.events.malformed(this, error.message, nowMs);
    }
    this.events.chunkDone(nowMs);
  }

  closed(reason: string, nowMs: number): void {
    this.events.lost(this, reason);
    this.end(nowMs);
  }

  private end(nowMs: number): void {
    if (this.phase === 'closed') return;
    this.phase = 'closed';
    this.events.disconnected(this, nowMs);
  }

  close(reason: string, nowMs: number): void {
    if (this.phase === 'closed') return;
    this.link.close(reason);
    this.end(nowMs);
  }

  /** `packets` is the number of packets in `bytes`. */
  send(bytes: Buffer, nowMs: number, packets = 1): void {
    if (this.phase === 'closed' || bytes.length === 0) return;
    this.observeQueue(nowMs);
    if (this.unsent.packets === 0) this.unsent.sinceMs = nowMs;
    this.unsent.packets += packets;
    this.packetsSent += packets;
    if (this.backlog === null) {
      this.link.send(bytes);
    } else {
      this.backlog.push(bytes);
      this.backlogBytes += bytes.length;
    }
    this.observeQueue(nowMs);
    this.options.meter?.queued(this.serverId, this.unsent.packets);
    if (this.backlogBytes > this.heldBackBytesMax)
      this.giveUp(this.backlogBytes, this.heldBackBytesMax, nowMs);
    const waiting = this.queuedBytes;
    if (waiting > backlogBytesMax) this.giveUp(waiting, backlogBytesMax, nowMs);
  }

  /** `packets` is the total number of packets in `pieces`. */
  sendAll(pieces: readonly Buffer[], nowMs: number, packets: number): void {
    for (let index = 0; index < pieces.length; index += 1)
      this.send(pieces[index]!, nowMs, index === pieces.length - 1 ? packets : 0);
  }

  get queuedBytes(): number {
    return this.backlogBytes + this.link.queuedBytes;
  }

  /** An upper bound on the number of queued packets. */
  get queuedPackets(): number {
    return this.queuedBytes === 0 ? 0 : this.unsent.packets;
  }

  /** Records the queue time when an event first finds the queue empty. */
  private observeQueue(nowMs: number): void {
    const { unsent } = this;
    if (unsent.packets === 0 || this.queuedBytes > 0) return;
    this.options.meter?.waited(this.serverId, nowMs - unsent.sinceMs);
    unsent.packets = 0;
  }

  /** The learner has everything up to `zxid` on disk. */
  acknowledged(zxid: bigint, lastProposed: bigint, nowMs: number): void {
    this.acked = zxid;
    const { awaited } = this;
    if (awaited === null || zxid < awaited.zxid) return;
    this.options.meter?.acknowledged(this.serverId, nowMs - awaited.sinceMs);
    this.awaited = zxid >= lastProposed ? null : { zxid: lastProposed, sinceMs: nowMs };
  }

  private giveUp(bytes: number, bytesMax: number, nowMs: number): void {
    const reason = `it is ${bytes} bytes behind, more than ${bytesMax}`;
    this.events.lost(this, reason);
    this.close(reason, nowMs);
  }

  /** Makes `send` queue its data, up to `bytesMax`, while a sync is written to the link. Drops what was queued before. */
  holdBack(bytesMax = backlogBytesMax): void {
    this.backlog = [];
    this.backlogBytes = 0;
    this.awaited = null;
    this.heldBackBytesMax = bytesMax;
  }

  sendAhead(bytes: Buffer, packets = 1): void {
    if (this.phase === 'closed' || bytes.length === 0) return;
    this.packetsSent += packets;
    this.link.send(bytes);
  }

  /** Sends the queued data after the sync is complete. */
  release(): void {
    const kept = this.backlog ?? [];
    this.backlog = null;
    this.backlogBytes = 0;
    if (this.phase === 'closed') return;
    for (const bytes of kept) this.link.send(bytes);
  }

  get isSendingSnapshot(): boolean {
    return this.backlog !== null && this.syncMode === 'SNAP';
  }

  /** Returns why to disconnect the learner (it was silent, or an ACK is overdue), or null. */
  overdue(
    limits: Pick<ZabSettings, 'initLimitMs' | 'syncLimitMs'>,
    nowMs: number,
  ): { readonly reason: string; readonly phrase: string } | null {
    if (this.backlog !== null) {
      // A learner sends nothing until it has received the whole sync.
      this.lastSeenMs = nowMs;
      return null;
    }
    const isSynced = this.phase === 'synced';
    const silentMs = nowMs - this.lastSeenMs;
    if (silentMs > (isSynced ? limits.syncLimitMs : limits.initLimitMs))
      return { reason: `it was silent for ${Math.round(silentMs)} ms`, phrase: handlerPhrases.silent };
    const unackedMs = this.awaited === null ? 0 : nowMs - this.awaited.sinceMs;
    if (isSynced && unackedMs > limits.syncLimitMs)
      return {
        reason: `it has not acknowledged a proposal for ${Math.round(unackedMs)} ms`,
        phrase: handlerPhrases.unacknowledged,
      };
    return null;
  }

  /** Whether it gets the leader's history or proposals. */
  get hasJoined(): boolean {
    return this.phase === 'synchronization' || this.phase === 'synced';
  }

  describe(): string {
    const who = Number.isNaN(this.serverId)
      ? 'a peer'
      : `${this.isObserver ? 'observer' : 'server'} ${this.serverId}`;
    return `${who} at ${this.link.remote}`;
  }
}
