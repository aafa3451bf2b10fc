import type { ElectionSettings } from '@/server/election/fast-leader-election';
import type { Database } from '@/server/processors/database';
import type { Pipeline } from '@/server/processors/pipeline';
import type { HostPort, QuorumConfig, ServerId } from '@/server/quorum/contract';
import type { History } from '@/server/zab/history';
import type { ZabMeter, ZabSettings } from '@/server/zab/options';
import type { PeerPorts } from './ports';

export interface PeerOptions {
  readonly settings: PeerSettings;
  /** The committed config, and a newer proposed one. */
  readonly config: QuorumConfig;
  readonly lastSeen: QuorumConfig | null;
  readonly ports: PeerPorts;
  readonly history: History;
  readonly database: Database;
  readonly pipeline: Pipeline;
  /** Closes all client connections. The sessions stay alive and can move to any server. */
  readonly dropClients: (reason: string) => void;
  /** Moves the client ports to the addresses in this member's server line. Existing connections stay open. */
  readonly serveClientsAt: (plain: HostPort | null, secure: HostPort | null) => void;
  /** Reports a fatal error. Nothing that the member does afterwards may take effect. */
  readonly fail: (error: Error) => void;
  readonly log: PeerLog;
  /** A rate-limited log, for events that untrusted connections can cause. */
  readonly limitedLog: PeerLog;
  /** For the steps of syncs, which an operator must be able to follow even if they repeat. */
  readonly burstLog: Readonly<Record<'info' | 'warn', (kind: string, sentence: string) => void>>;
  readonly meter?: ZabMeter;
}

export interface PeerSettings {
  readonly serverId: ServerId;
  readonly zab: ZabSettings;
  readonly election: Omit<ElectionSettings, 'serverId'>;
  readonly leaderServes: boolean;
  /** The port on which followers accept observers, which then connect there instead of to the leader. 0 is off. */
  readonly observerMasterPort: number;
  /** The bytes of transactions that an observer master buffers for an observer that is receiving a snapshot. */
  readonly observerMasterSizeLimitBytes: number;
  /** How long a learner tries to reach its leader. */
  readonly connectLimitMs: number;
  /** The maximum random delay before an observer connects. */
  readonly observerReconnectDelayMs: number;
  /** The maximum random delay before an observer looks for a leader again. */
  readonly observerElectionDelayMs: number;
  /** If false, a reconfig may leave a single voter. */
  readonly standaloneEnabled: boolean;
  readonly readOnlyModeEnabled: boolean;
  readonly multiAddressEnabled: boolean;
}

export interface PeerLog {
  info(message: string, fields?: Record<string, unknown>): void;
  warn(message: string, fields?: Record<string, unknown>): void;
}
