import type { JuteReader } from '@/lib/jute/reader';
import type { JuteWriter } from '@/lib/jute/writer';
import type { Acl, Id } from '@/lib/protocol/data';
import type { QuorumConfig, ServerId } from '@/server/quorum/contract';
import type { VoterLists } from '@/server/quorum/voter-lists';
import type { SnapshotPreamble } from '@/lib/protocol/snapshot';

/**
 * The interfaces between the Zab roles (leader, follower, observer) and the rest of a member. The roles are pure: they
 * have no timer, socket, file or clock. Every event is a call that includes the time, and every effect is a call on one
 * of the ports below. A port never calls back synchronously, so each event completes before the next begins.
 *
 * Transactions are opaque here: a zxid and the payload that is logged and proposed (TxnHeader, body, TxnDigest).
 */

/** Returns true if the current event has taken too long and must stop. `resume` then runs as a later event. */
export type YieldTo = (resume: (nowMs: number) => void) => boolean;

/** Either end of a connection on the quorum port: an ordered byte stream, from which the roles parse packets. */
export interface PeerLink {
  /** The peer's host and port, for messages. */
  readonly remote: string;
  /** The bytes passed to `send` that are still queued. */
  readonly queuedBytes: number;
  /** The buffer must not be modified afterwards, because it may be sent to several links. */
  send(bytes: Buffer): void;
  /** Calls `event` once, asynchronously, when `queuedBytes` is low enough for the next slice of a snapshot. */
  whenDrained(event: () => void): void;
  /** Stops reading until `resume`, which bounds memory while the disk is busy. */
  pause(): void;
  resume(): void;
  /** Returns true if the handler must stop before its next packet. It then gets an empty chunk in a later event. */
  yields?(): boolean;
  /** Closes at once, without calling the handler's `closed`. */
  close(reason: string): void;
}

export interface LinkHandler {
  /** The handler owns the chunk. */
  bytes(chunk: Buffer, nowMs: number): void;
  closed(reason: string, nowMs: number): void;
}

export interface LoggedTxn {
  readonly zxid: bigint;
  readonly payload: Buffer;
}

/** The transactions after `after`, up to and including `upTo`. */
export interface LogRequest {
  readonly after: bigint;
  readonly upTo: bigint;
  /** The limits for all payloads together, and for each. */
  readonly bytesMax: number;
  readonly txnBytesMax: number;
  /** Checked during the read. True ends it. */
  isCancelled(): boolean;
}

/**
 * A member's durable storage, as the roles use it. Disk errors are not reported here, because they stop the member.
 * `done` is called in a later event, once the result is synced to disk.
 */
export interface ZabStorage {
  readonly log: {
    begin(): JuteWriter;
    end(zxid: bigint): void;
    /** Sealed entries not yet on disk. */
    readonly pending: number;
  };
  readonly epochs: EpochStore;
  /** Calls `done` once every entry sealed before this call is on disk. */
  whenSynced(done: () => void): void;
  /** Like `whenSynced`, but also cancels any running snapshot, so that the in-memory state may be replaced. */
  whenReplaceable(done: () => void): void;
  /**
   * Truncates the log so that `zxid` is the last transaction on disk, and removes later snapshots. If `reload` is true,
   * restores the in-memory state from what remains. The log must be idle (`whenSynced`). `reached` is lower than `zxid`
   * if only a later snapshot contained `zxid`. That snapshot is gone, so the state is restored regardless of `reload`.
   */
  truncate(zxid: bigint, reload: boolean, done: (reached: bigint) => void): void;
  /**
   * Persists the in-memory state that was just received from a leader: writes a synced snapshot, and removes everything
   * later. A crash leaves either the old history or the new one, never a mixture.
   */
  installSnapshot(done: () => void): void;
  /**
   * Reads transactions from the log files, which may be written meanwhile. `txns` are oldest first. They are null if an
   * end of the range is not on disk, or if they exceed a limit.
   */
  readLog(request: LogRequest, done: (txns: Iterable<LoggedTxn> | null) => void): void;
  /** The size of the newest snapshot, or 0. A leader compares the size of a DIFF from the log with it. */
  readonly snapshotBytes: number;
}

/**
 * acceptedEpoch and currentEpoch, from 0 to 2^31 − 1. A new value applies at once. Whatever a role sends or logs
 * afterwards waits until that value is on disk (server/peer/held-output).
 */
export interface EpochStore {
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  setAcceptedEpoch(epoch: number): void;
  setCurrentEpoch(epoch: number): void;
}

/** Epochs, voters and configs are saved in the background, in the order of the calls (server/storage/save-queue). */
export interface SaveState {
  readonly isSaving: boolean;
  /** Calls `done` in a later event, once the saves that were begun so far are on disk. */
  whenSaved(done: () => void): void;
}

export interface VoterRecord {
  /** The latest epoch that the lists cover. */
  readonly epoch: number;
  readonly lists: VoterLists;
}

/** A record is saved in the same way as an epoch. */
export interface VoterStore {
  readonly record: VoterRecord | null;
  save(record: VoterRecord): void;
}

/** What a leader needs with `safeResizeEnabled`. */
export interface Succession {
  /** A decisive part of each list must accept the new epoch and history. */
  readonly lists: VoterLists;
  /** Called before currentEpoch is set. */
  beginsEpoch(epoch: number): void;
  established(epoch: number, isLeader: boolean): void;
}

/** The in-memory state, as the source or target of a SNAP (server/processors/database). */
export interface ZabState {
  /** The last applied zxid. Uncommitted transactions are never applied, except those that recovery found in the log. */
  readonly lastApplied: bigint;
  /** Fixed at its zxid for sessions and ACLs, fuzzy for nodes (server/storage/contract: SnapshotCursor). */
  beginSnapshot(): SnapshotCursor;
  beginRestore(): SnapshotSink;
}

/** As in server/storage/contract. */
export interface SnapshotCursor extends SnapshotPreamble {
  readonly zxid: bigint;
  writeNodes(writer: JuteWriter, nodesMax: number): boolean;
}

/** As in server/storage/contract. */
export interface SnapshotSink {
  session(sessionId: bigint, timeoutMs: number): void;
  acl(aclId: bigint, acl: readonly Acl[]): void;
  node(path: string, reader: JuteReader): void;
  finish(zxid: bigint): void;
}

/** Identifies a learner in the leader's pipeline, as the origin of a forwarded request or the owner of a session. */
export interface LearnerRef {
  readonly serverId: ServerId;
}

/** A client request that a learner forwards to the leader (REQUEST packet). */
export interface ForwardedRequest {
  readonly sessionId: bigint;
  readonly cxid: number;
  readonly type: number;
  /** The request body without its header. The receiver owns it. */
  readonly body: Buffer;
  readonly authInfo: readonly Id[];
}

export interface LeaderHost {
  /** Applies a committed transaction of the leader's initial history. All such calls precede `established`. */
  inherited(txn: LoggedTxn, nowMs: number): void;
  /** A quorum is synced, so requests may be prepared. The first gets the zxid `epoch << 32 | 1`. */
  established(epoch: number, nowMs: number): void;
  /** The oldest uncommitted proposal is now committed: apply it and reply. COMMIT is already written to the stream. */
  commit(zxid: bigint, nowMs: number): void;
  /** A request from a learner's client, except `sync` (type 9), which the leader answers itself. */
  forwarded(from: LearnerRef, request: ForwardedRequest, nowMs: number): void;
  /** A client reconnects to a learner. True means that the session is valid and now belongs to that learner. */
  revalidate(from: LearnerRef, sessionId: bigint, timeoutMs: number, nowMs: number): boolean;
  /** A learner reports that a session was active since its last report. */
  touched(from: LearnerRef, sessionId: bigint, timeoutMs: number, nowMs: number): void;
  /** Completes a local client's sync that was requested with `Leader.sync(tag)`. */
  syncDone(tag: unknown, nowMs: number): void;
  /** A reconfig is about to be proposed. `config` must be on disk as the last seen config before anyone receives it. */
  configProposed(config: QuorumConfig): void;
  /** A reconfig is committed and applied. `designatedLeader` leads the new ensemble. */
  configCommitted(config: QuorumConfig, designatedLeader: ServerId): void;
  /** The leadership has ended: it lost its quorum, was replaced, or ran out of zxids. Called once. `phrase` is Apache's. */
  ended(reason: string, phrase?: string): void;
}

export interface LearnerHost {
  /** The leader's history is about to replace this server's. `lists` is null unless it has `safeResizeEnabled`. */
  synchronizing?(epoch: number, lists: VoterLists | null): void;
  /** UPTODATE arrived: the state matches the leader's, so clients may be served. */
  serving(epoch: number, nowMs: number): void;
  /** Applies `payload`, and replies to the local client that sent the request, if any. */
  commit(zxid: bigint, payload: Buffer, nowMs: number): void;
  /** Completes the oldest forwarded sync. */
  syncDone(nowMs: number): void;
  revalidated(sessionId: bigint, valid: boolean, nowMs: number): void;
  /** Returns the sessions that were active since the last call, with their timeouts, for the reply to a PING. */
  takeTouched(): Iterable<readonly [sessionId: bigint, timeoutMs: number]>;
  /** Stores a config as last seen: the leader's (from NEWLEADER), or that of a proposed reconfig. */
  configProposed(text: string): void;
  /** A reconfig is committed and names the next leader. This call may close the learner. */
  reconfigCommitted(text: string, designatedLeader: ServerId, nowMs: number): void;
  /** The role has ended. Called once. `exception` is the one that Apache logs. */
  ended(reason: string, exception?: string): void;
}
