import type { QuorumConfig, ServerId } from '@/server/quorum/contract';
import type { LeaderHost, SaveState, Succession, YieldTo, ZabState, ZabStorage } from './contract';
import type { History } from './history';

export interface ZabSettings {
  readonly tickTimeMs: number;
  readonly initLimitMs: number;
  readonly syncLimitMs: number;
  /** The size limit of a packet's data. */
  readonly packetBytesMax: number;
  readonly reconfigEnabled: boolean;
  /** The size limit of a DIFF from the log files, as a fraction of the newest snapshot. Negative disables such DIFFs. */
  readonly snapshotSizeFactor: number;
  readonly alwaysSnapshot: boolean;
  /** The limits (at least 1) on concurrent syncs by snapshot and by transactions. Followers never wait. */
  readonly maxConcurrentSnapSyncs: number;
  readonly maxConcurrentDiffSyncs: number;
}

export interface LearnerMeter {
  /** The time from sending a proposal to its ACK. Only one proposal is timed at a time. */
  acknowledged(serverId: ServerId, ms: number): void;
  /** The number of queued packets after a send. */
  queued(serverId: ServerId, packets: number): void;
  /** How long packets were queued, as observed at events. 0 if the OS accepted them at once. */
  waited(serverId: ServerId, ms: number): void;
}

/** Metrics of a member's Zab activity. Times are in ms. */
export interface ZabMeter extends LearnerMeter {
  /** On a leader: a transaction was proposed or committed. */
  proposed(payload: Buffer): void;
  committed(payload: Buffer): void;
  /** A learner's sync starts. `active` counts the syncs of this kind, including this one. */
  synchronizing(mode: 'DIFF' | 'TRUNC' | 'SNAP', active: number): void;
  /** A learner requested a session revalidation. */
  revalidated(): void;
  /** On a serving learner: a proposal or commit arrived. */
  proposalReceived(payload: Buffer): void;
  commitReceived(payload: Buffer): void;
  /** On a voter: everything up to `zxid` is on the local disk and acknowledged. */
  selfAcknowledged(zxid: bigint): void;
  /** The time from the first sync packet until UPTODATE. */
  synchronized(isObserver: boolean, ms: number): void;
  looking(): void;
  /** On a voter: the duration of an election. */
  elected(ms: number): void;
  /** The time from looking for a leader until serving. */
  available(isLeader: boolean, ms: number): void;
}

/** Logs a step of a sync. Each `kind` has its own limit. */
export type SyncLog = (kind: string, sentence: string) => void;

export interface MasterOptions {
  readonly serverId: ServerId;
  readonly settings: ZabSettings;
  readonly history: History;
  readonly storage: ZabStorage;
  readonly state: ZabState;
  /** The broadcast bytes to queue for a learner that is being synchronized. Beyond this it is disconnected. */
  readonly heldBackBytesMax?: number;
  readonly warn: (sentence: string) => void;
  readonly logSync?: SyncLog;
  /** Warns of a learner that was lost. */
  readonly logLoss?: SyncLog;
  readonly meter?: ZabMeter;
  readonly nowMs: number;
}

export interface LeaderOptions extends MasterOptions {
  readonly storage: ZabStorage & SaveState;
  /** The committed config, and the last seen one if it is newer. */
  readonly config: QuorumConfig;
  readonly lastSeen: QuorumConfig | null;
  readonly succession?: Succession | null;
  readonly host: LeaderHost;
  readonly yieldTo?: YieldTo;
}
