import type { Member } from '@/lib/base/connection-string';
import type { KerberosLogin } from '@/lib/sasl/kerberos/login';
import type { ServiceNaming } from '@/lib/sasl/kerberos/service-names';
import type { Acl } from '@/lib/protocol/data';
import type { PauseCause } from './budget';
import type { HistoryBounds } from './writer';

/** The messages between the console and a recorder process. Zxids are hex strings. */

/** How long the recorder keeps snapshots and logs, and how much space they may take. */
export interface RestoreRetention {
  readonly hours: number;
  readonly bytes: number;
}

export interface RecorderSettings {
  /** The recorder's folder, with the tree in `tree` and the history in `changes`. */
  readonly folder: string;
  /** The recorder's server id, which must differ from that of every member. */
  readonly serverId: number;
  readonly bounds: HistoryBounds;
  readonly retention: RestoreRetention;
  /** See `ClockHistory`. Without it, the clock is trusted. */
  readonly settledMs?: number;
  /** The TLS settings for quorum connections (sslQuorum), or null without TLS. */
  readonly tls: RecorderTls | null;
  /** The login for quorum connections (quorum.auth.serverRequireSasl), or null if none is required. */
  readonly sasl: RecorderLogin | RecorderTicket | null;
  /** The largest request that members accept. */
  readonly juteMaxBufferBytes: number;
  /** The limit on data that is received but not written yet. Above it, the recorder disconnects for a while. */
  readonly queuedBytesMax?: number;
  /** Overrides the length of the budget's first pause. */
  readonly firstPauseMs?: number;
  /** The console's socket that relays through its jump hosts or proxy. Absent if the recorder connects directly. */
  readonly relay?: string;
  /** The socket file at which the recorder serves its tree. It has a folder of its own. */
  readonly copySocket?: string;
}

/** PEM texts. */
export interface RecorderTls {
  readonly ca: string;
  /** The client certificate, or null if members require none. The key is not encrypted. */
  readonly cert: string | null;
  readonly key: string | null;
  /** Whether a member's certificate must name the host that was dialled (ssl.quorum.hostnameVerification). */
  readonly checksNames: boolean;
}

/** A user of the section QuorumServer in the members' JAAS file. */
export interface RecorderLogin {
  readonly username: string;
  readonly password: string;
}

/** With Kerberos, members accept only a principal whose host appears in a server line. */
export interface RecorderTicket {
  readonly login: KerberosLogin;
  /** How the members' service principals are named. */
  readonly naming: ServiceNaming;
}

export type ToRecorder =
  | { readonly type: 'start'; readonly settings: RecorderSettings }
  /** The addresses at which the current leader may accept learners. Empty while no leader is known. */
  | { readonly type: 'follow'; readonly leader: readonly Member[] }
  | { readonly type: 'retain'; readonly retention: RestoreRetention; readonly bounds: HistoryBounds }
  | { readonly type: 'clock'; readonly settledMs: number }
  | WritesMessage
  | WatchMessage;

/** The members' write progress during a sync, when the leader itself reports nothing about its queue. */
export interface WritesMessage {
  readonly type: 'writes';
  readonly zxid: string;
  /** The size of the leader's last proposal, or null if unknown. */
  readonly proposalBytes: number | null;
}

/** Updates the set of watched znodes, whose changes the recorder reports immediately. */
export interface WatchMessage {
  readonly type: 'watch';
  /** Echoed in the `watched` reply. Null if no reply is wanted. */
  readonly id: number | null;
  readonly nodes: readonly string[];
  readonly subtrees: readonly string[];
  readonly ended: { readonly nodes: readonly string[]; readonly subtrees: readonly string[] };
}

/** Consecutive changes of the same kind to one znode. */
export interface RecorderChangeEvent {
  readonly path: string;
  readonly kind: 'created' | 'deleted' | 'dataChanged' | 'childrenChanged' | 'aclChanged';
  /** One zxid per change, oldest first. */
  readonly zxids: readonly string[];
  /** The Stat after the last change, as a protocol record in base64. Null if the znode does not exist. */
  readonly stat: string | null;
  /** The znode's ACL, or null if everyone may read it. */
  readonly acl: readonly Acl[] | null;
}

/**
 * - `waiting`: no leader is known yet.
 * - `receiving`: syncing with the leader.
 * - `level`: in sync.
 * - `lagging`: changes reach the history late.
 * - `behind`: the queue is full, so the recorder stays disconnected until it has written it.
 * - `paused`: disconnected to protect the leader.
 */
export type RecorderPhase =
  | 'waiting'
  | 'connecting'
  | 'receiving'
  | 'level'
  | 'lagging'
  | 'behind'
  | 'paused';

export interface RecorderStatus {
  readonly phase: RecorderPhase;
  /** Why the recorder is disconnected. Null if it is connected, or has never been. */
  readonly reason: string | null;
  /** Whole seconds, while it is `receiving` or `lagging`. */
  readonly behindSeconds?: number;
  /** Present while it is `paused`. */
  readonly pause?: { readonly cause: PauseCause; readonly untilMs: number };
  /** The last transaction in the history, or null before the first. */
  readonly zxid: string | null;
  readonly znodes: number;
  /** The id of the newest change. Readers check for more when it grows. */
  readonly newestId: number;
}

export type FromRecorder =
  | { readonly type: 'status'; readonly status: RecorderStatus }
  /** Sent once a second, so that the console notices a hung process. */
  | { readonly type: 'alive' }
  /** The history has new changes. */
  | { readonly type: 'written' }
  /** New sessions, so that the console can record their client addresses while they are connected. */
  | { readonly type: 'sessions'; readonly began: readonly { readonly id: string; readonly atMs: number }[] }
  /** The requested Stats as of `zxid`, nodes first. Null while the recorder is not in sync and so reports late. */
  | {
      readonly type: 'watched';
      readonly id: number;
      readonly zxid: string;
      readonly stats: readonly (string | null)[] | null;
    }
  /** `isMissed` means that there were too many changes, and some were omitted. */
  | { readonly type: 'changed'; readonly changes: readonly RecorderChangeEvent[]; readonly isMissed: boolean }
  | { readonly type: 'failed'; readonly reason: string };
