import { assert } from '@/lib/base/assert';
import { epochOf, formatZxid, makeZxid } from '@/lib/protocol/zxid';
import type { ServerId } from '@/server/quorum/contract';
import { findVoterLists, type VoterLists } from '@/server/quorum/voter-lists';
import type {
  ForwardedRequest,
  LearnerHost,
  LinkHandler,
  LoggedTxn,
  PeerLink,
  YieldTo,
  ZabState,
  ZabStorage,
} from './contract';
import { LearnerCommits } from './learner-commits';
import { LearnerLog } from './learner-log';
import type { History } from './history';
import { LearnerIntake } from './learner-intake';
import type { ObserverMaster } from './observer-master';
import type { SyncLog, ZabMeter, ZabSettings } from './options';
import { Outbox } from './outbox';
import { epochException, lengthException } from './phrases';
import {
  describePacket,
  intBytes,
  learnerInfoBytes,
  packetTypes,
  writePacket,
  type QuorumPacket,
} from './quorum-packet';
import { reconfigText, withoutLeader } from './reconfig-txn';
import { HistoryRewriter } from './history-rewriter';
import { Upstream } from './upstream';

/**
 * The learner's side of Zab (Apache's Learner, Follower, Observer): registers with a leader, adopts its history, and
 * then logs proposals and applies commits.
 *
 * Durability rules:
 * - acceptedEpoch is on disk before ACKEPOCH is sent, so this server never follows an older leader again.
 * - All received transactions, or the snapshot, are on disk before currentEpoch is set, and currentEpoch is on disk
 *   before NEWLEADER is acknowledged, because that ACK means "I have your history". (3.8.0 sets currentEpoch first:
 *   ZOOKEEPER-4643, 4646.)
 * - A proposal is on disk before its ACK is sent.
 *
 * `LearnerIntake` pauses reading while the disk stores the history, so that no packet overtakes it.
 */

export interface LearnerOptions {
  readonly serverId: ServerId;
  readonly isObserver: boolean;
  /** The version of the newest config that this server knows. */
  readonly configVersion: bigint;
  readonly settings: ZabSettings;
  readonly history: History;
  readonly storage: ZabStorage;
  readonly state: ZabState;
  readonly host: LearnerHost;
  readonly warn?: (sentence: string) => void;
  readonly logSync?: SyncLog;
  readonly meter?: ZabMeter;
  readonly yieldTo?: YieldTo;
  readonly nowMs: number;
}

type Phase = 'DISCOVERY' | 'SYNCHRONIZATION' | 'BROADCAST' | 'ended';

const epochMax = 0x7fff_ffff;

export class Learner implements LinkHandler {
  phase: Phase = 'DISCOVERY';
  epoch = 0;
  /** How it was synchronized, for metrics and logs. */
  syncMode: 'DIFF' | 'TRUNC' | 'SNAP' | null = null;
  readonly upstream: Upstream;
  /** Set on a follower that is an observer master. It is notified of every commit. */
  observerMaster: ObserverMaster | null = null;
  private readonly intake: LearnerIntake;
  private readonly rewriter: HistoryRewriter;
  private readonly learnerLog: LearnerLog;
  private readonly commits: LearnerCommits;
  /** NEWLEADER was acknowledged. */
  private isSynced = false;
  /** UPTODATE has arrived. The phase stays SYNCHRONIZATION until the backlog is applied. */
  private isUpToDate = false;
  private readonly out = new Outbox();
  private voterLists: VoterLists | null = null;
  private syncBeganMs = 0;
  private lastSeenMs: number;
  private nowMs: number;

  constructor(
    private readonly options: LearnerOptions,
    private readonly link: PeerLink,
  ) {
    this.nowMs = this.lastSeenMs = options.nowMs;
    const { packetBytesMax } = options.settings;
    this.rewriter = new HistoryRewriter({ ...options, packetBytesMax });
    this.intake = new LearnerIntake(link, packetBytesMax, this.rewriter, {
      packet: (packet) => this.packet(packet),
      snapshotReceived: (zxid) => this.commits.beginAt(zxid),
      malformed: (reason) => this.end(`the leader's data cannot be read: ${reason}`, lengthException(reason)),
      resumed: () => this.flush(),
    });
    const { history, host, isObserver, warn = () => {} } = options;
    this.learnerLog = new LearnerLog(history, isObserver, warn);
    this.commits = new LearnerCommits(history, host);
    this.upstream = new Upstream(this.out);
    const { FOLLOWERINFO, OBSERVERINFO } = packetTypes;
    const accepted = makeZxid(BigInt(options.storage.epochs.acceptedEpoch), 0n);
    const info = learnerInfoBytes(options.serverId, options.configVersion);
    writePacket(this.out.next(), options.isObserver ? OBSERVERINFO : FOLLOWERINFO, accepted, info);
    this.flush();
  }

  // The link.

  bytes(chunk: Buffer, nowMs: number): void {
    if (this.phase === 'ended') return;
    this.nowMs = this.lastSeenMs = nowMs;
    this.intake.push(chunk);
  }

  closed(reason: string, nowMs: number): void {
    this.nowMs = nowMs;
    this.finish(`the connection to the leader is gone: ${reason}`);
  }

  private packet(packet: QuorumPacket): void {
    switch (this.phase) {
      case 'DISCOVERY':
        return this.discovery(packet);
      case 'SYNCHRONIZATION':
        return this.synchronization(packet);
      default:
        this.broadcast(packet);
    }
  }

  private unexpected(packet: QuorumPacket): void {
    this.end(`the leader sent an unexpected ${describePacket(packet)}`);
  }

  // Discovery.

  private discovery(packet: QuorumPacket): void {
    if (packet.type !== packetTypes.LEADERINFO) return this.unexpected(packet);
    const { epochs } = this.options.storage;
    const offered = epochOf(packet.zxid);
    const accepted = epochs.acceptedEpoch;
    if (offered < accepted || offered > epochMax)
      return this.end(
        `the leader offers epoch ${offered}, but epoch ${accepted} was accepted already`,
        offered < accepted ? epochException(offered, accepted) : undefined,
      );
    // If the epoch was already accepted, −1 keeps the leader from counting this acknowledgement twice.
    const current = offered > accepted ? epochs.currentEpoch : -1;
    if (offered > accepted) epochs.setAcceptedEpoch(offered);
    this.epoch = offered;
    this.voterLists = findVoterLists(packet.data?.toString('latin1', 4) ?? '');
    this.phase = 'SYNCHRONIZATION';
    writePacket(this.out.next(), packetTypes.ACKEPOCH, this.options.history.lastLogged, intBytes(current));
  }

  // Synchronization.

  private synchronization(packet: QuorumPacket): void {
    if (this.syncMode === null) return this.beginSync(packet);
    switch (packet.type) {
      case packetTypes.PROPOSAL:
        return this.log(packet);
      case packetTypes.COMMIT:
        this.committed(packet);
        return this.keepPace();
      case packetTypes.COMMITANDACTIVATE:
        this.committed(packet);
        return this.activated(packet, this.commits.uncommitted(packet.zxid));
      case packetTypes.INFORM:
        this.log(packet);
        this.committed(packet);
        return this.keepPace();
      case packetTypes.INFORMANDACTIVATE:
        this.log(withoutLeader(packet));
        this.committed(packet);
        return this.activated(packet, this.commits.uncommitted(packet.zxid));
      case packetTypes.NEWLEADER:
        return this.newLeader(packet);
      case packetTypes.UPTODATE:
        return this.upToDate(packet);
      case packetTypes.PING:
        return this.isUpToDate ? this.broadcast(packet) : undefined;
      default:
        this.unexpected(packet);
    }
  }

  private beginSync(packet: QuorumPacket): void {
    this.syncBeganMs = this.nowMs;
    this.options.host.synchronizing?.(this.epoch, this.voterLists);
    const { zxid } = packet;
    if (packet.type === packetTypes.DIFF) {
      this.startSync('DIFF', 'Getting a diff from the leader', zxid);
      this.commits.beginAt(this.options.history.lastLogged);
    } else if (packet.type === packetTypes.TRUNC) {
      this.startSync('TRUNC', 'Truncating log to get in sync with the leader', zxid);
      this.commits.beginAt(zxid);
      this.intake.wait(
        (done) => this.rewriter.truncate(zxid, done),
        () => this.truncated(zxid),
      );
    } else if (packet.type === packetTypes.SNAP) {
      this.startSync('SNAP', 'Getting a snapshot from leader', zxid);
      this.intake.wait((done) => this.rewriter.expectSnapshot(zxid, done));
    } else {
      this.unexpected(packet);
    }
  }

  private startSync(mode: Learner['syncMode'], phrase: string, zxid: bigint): void {
    this.syncMode = mode;
    this.options.logSync?.(phrase, `${phrase} ${formatZxid(zxid)}`);
  }

  /** The TRUNC may have removed a later snapshot, and so more than requested. The leader must then plan a new sync. */
  private truncated(zxid: bigint): void {
    const { lastLogged } = this.options.history;
    if (lastLogged < zxid)
      this.end(
        `a snapshot was later than ${formatZxid(zxid)}; this server is back at ${formatZxid(lastLogged)}`,
      );
  }

  private log(packet: QuorumPacket): void {
    const behind = this.syncMode === 'SNAP' ? 'behind snapshot' : 'history';
    const problem = this.learnerLog.append(packet, this.isUpToDate ? 'stream' : behind);
    if (problem !== null) return this.end(problem);
    const config = reconfigText(packet.data!);
    if (config !== null) this.options.host.configProposed(config);
  }

  private committed(packet: QuorumPacket): void {
    if (this.phase === 'ended') return;
    const problem = this.commits.note(packet.zxid);
    if (problem !== null) this.end(problem);
  }

  /**
   * Persists everything received, then currentEpoch, and then sends the ACK. If zxids were skipped, the state is first
   * reloaded from disk, which reveals whether transactions are missing.
   */
  private newLeader(packet: QuorumPacket): void {
    const { history, host, storage } = this.options;
    if (this.isSynced || packet.zxid !== makeZxid(BigInt(this.epoch), 0n)) return this.unexpected(packet);
    if (packet.data !== null && packet.data.length > 0) host.configProposed(packet.data.toString('utf8'));
    const { lastLogged } = history;
    this.intake.wait(
      (done) => (this.learnerLog.hasGap ? this.rewriter.reload(done) : storage.whenSynced(done)),
      () => {
        if (history.lastLogged < lastLogged)
          return this.end(
            'transactions are missing in the history from the leader, so a full snapshot is needed',
          );
        storage.epochs.setCurrentEpoch(this.epoch);
        this.isSynced = true;
        writePacket(this.out.next(), packetTypes.ACK, packet.zxid);
        this.learnerLog.acknowledgedTo(this.commits.zxid);
        this.acknowledge(history.lastSynced);
      },
    );
  }

  private upToDate(packet: QuorumPacket): void {
    if (!this.isSynced || this.isUpToDate) return this.unexpected(packet);
    this.isUpToDate = true;
    writePacket(this.out.next(), packetTypes.ACK, makeZxid(BigInt(this.epoch), 0n));
    this.catchUp(this.nowMs);
  }

  /**
   * Applies the backlog in slices, and then serves. Between them this server acknowledges proposals and answers pings,
   * so the leader's syncLimit does not limit the backlog.
   */
  private readonly catchUp = (nowMs: number): void => {
    if (this.phase !== 'SYNCHRONIZATION') return;
    this.nowMs = nowMs;
    const { host, isObserver, meter, yieldTo } = this.options;
    while (this.commits.applyRecorded(nowMs)) if (yieldTo?.(this.catchUp)) return;
    meter?.synchronized(isObserver, nowMs - this.syncBeganMs);
    this.phase = 'BROADCAST';
    host.serving(this.epoch, nowMs);
  };

  /** Each further commit also applies one, so that the backlog shrinks under any load. */
  private keepPace(): void {
    if (this.isUpToDate && this.phase !== 'ended') this.commits.applyRecorded(this.nowMs);
  }

  // Broadcast.

  private broadcast(packet: QuorumPacket): void {
    switch (packet.type) {
      case packetTypes.PROPOSAL:
        // Observers use proposals only during a sync. Afterwards they get every transaction by INFORM.
        if (this.options.isObserver) return;
        this.log(packet);
        // An invalid proposal has ended this role.
        if (this.phase === 'BROADCAST') this.options.meter?.proposalReceived(packet.data!);
        return;
      case packetTypes.COMMIT:
        if (this.options.isObserver) return;
        return this.inform(this.commit(packet));
      case packetTypes.COMMITANDACTIVATE:
        return this.activated(packet, this.commit(packet));
      case packetTypes.INFORM:
        this.log(packet);
        return this.inform(this.commit(packet));
      case packetTypes.INFORMANDACTIVATE:
        this.log(withoutLeader(packet));
        return this.activated(packet, this.commit(packet));
      case packetTypes.PING:
        return this.upstream.answerPing(packet.zxid, this.options.host.takeTouched());
      case packetTypes.SYNC:
        return this.upstream.synced(this.nowMs);
      case packetTypes.REVALIDATE:
        return this.upstream.revalidated(packet.data, this.nowMs);
      default:
        this.unexpected(packet);
    }
  }

  private inform(txn: LoggedTxn | null): void {
    if (txn === null) return;
    this.options.meter?.commitReceived(txn.payload);
    this.observerMaster?.committed(txn);
  }

  private commit(packet: QuorumPacket): LoggedTxn | null {
    if (this.phase === 'ended') return null;
    const txn = this.commits.apply(packet.zxid, this.nowMs);
    if (typeof txn !== 'string') return txn;
    this.end(txn);
    return null;
  }

  /** Activates a committed reconfig, which may end this role. */
  private activated({ data }: QuorumPacket, txn: LoggedTxn | null): void {
    if (this.phase === 'ended' || data === null || txn === null) return;
    const config = reconfigText(txn.payload);
    if (config === null || data.length < 8)
      return this.end(`the leader activated ${formatZxid(txn.zxid)}, which is not a reconfig`);
    const designatedLeader = Number(data.readBigInt64BE(0));
    this.observerMaster?.activated(txn, designatedLeader);
    this.options.host.reconfigCommitted(config, designatedLeader, this.nowMs);
  }

  // From the local pipeline.

  /** The local log is on disk up to `zxid`. */
  logSynced(zxid: bigint, nowMs: number): void {
    this.nowMs = nowMs;
    if (this.phase !== 'ended') this.acknowledge(zxid);
  }

  /** Sends one ACK for each proposal that is on disk, in order. */
  private acknowledge(synced: bigint): void {
    const due = this.learnerLog.due(synced);
    if (due.length === 0) return;
    for (const zxid of due) writePacket(this.out.next(), packetTypes.ACK, zxid);
    this.options.meter?.selfAcknowledged(synced);
  }

  /** Forwards a client's request. The result arrives as a transaction. */
  request(request: ForwardedRequest): void {
    assert(this.phase === 'BROADCAST', 'a request was forwarded without a leader');
    this.upstream.request(request);
  }

  /** Leads to `host.syncDone`, in the order of these calls. */
  sync(sessionId: bigint, cxid: number, body: Buffer): void {
    this.upstream.sync({ sessionId, cxid, body, authInfo: [] }, (nowMs) => this.options.host.syncDone(nowMs));
  }

  /** Leads to `host.revalidated`. */
  revalidate(sessionId: bigint, timeoutMs: number): void {
    const { host } = this.options;
    this.upstream.revalidate(sessionId, timeoutMs, (valid, nowMs) =>
      host.revalidated(sessionId, valid, nowMs),
    );
  }

  flush(): void {
    this.observerMaster?.flush();
    if (this.out.isEmpty || this.phase === 'ended') return;
    for (const piece of this.out.take()) this.link.send(piece);
  }

  /** Called twice per tick. */
  tick(nowMs: number): void {
    this.nowMs = nowMs;
    if (this.phase === 'ended') return;
    this.observerMaster?.tick(nowMs);
    // Time spent waiting for the local disk does not count as the leader's silence.
    if (this.intake.isWaiting) this.lastSeenMs = nowMs;
    const { initLimitMs, syncLimitMs } = this.options.settings;
    const limitMs = this.isSynced ? syncLimitMs : initLimitMs;
    if (nowMs - this.lastSeenMs > limitMs)
      this.end(
        `the leader was silent for ${Math.round(nowMs - this.lastSeenMs)} ms, more than ${limitMs}`,
        'SocketTimeoutException: Read timed out',
      );
  }

  private end(reason: string, exception?: string): void {
    if (this.phase === 'ended') return;
    this.link.close(reason);
    this.finish(reason, exception);
  }

  private finish(reason: string, exception?: string): void {
    if (this.phase === 'ended') return;
    this.phase = 'ended';
    this.intake.close();
    this.options.host.ended(reason, exception);
  }

  /** Ends the role on the host's request, without calling `host.ended`. */
  close(reason: string): void {
    if (this.phase === 'ended') return;
    this.phase = 'ended';
    this.intake.close();
    this.link.close(reason);
  }
}
