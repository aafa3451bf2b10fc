import type { Member } from '@/lib/base/connection-string';
import type { KerberosLogin } from '@/lib/sasl/kerberos/login';
import type { ServiceNaming } from '@/lib/sasl/kerberos/service-names';
import type { Acl } from '@/lib/protocol/data';
import type { PauseCause } from './budget';
import type { HistoryBounds } from './writer';

/** What the console says to a recorder's process, and hears from it. Zxids are hex text. */

export interface RecorderSettings {
  /** Its own: the tree in `tree`, the history in `changes`. */
  readonly folder: string;
  /** Its id among the ensemble's servers, which none of these may have. */
  readonly serverId: number;
  readonly bounds: HistoryBounds;
  /** How members speak with each other (sslQuorum); null where they do without TLS. */
  readonly tls: RecorderTls | null;
  /** Whom members let in (quorum.auth.serverRequireSasl); null where they ask nobody. */
  readonly sasl: RecorderLogin | RecorderTicket | null;
  /** The largest request that members take. */
  readonly juteMaxBufferBytes: number;
  /** Of what was received and is not written yet: with more, the recorder leaves the leader for a while. */
  readonly queuedBytesMax?: number;
  /** Replaces the length of the budget's first pause. */
  readonly firstPauseMs?: number;
  /** The console's socket that leads through its jump hosts or proxy; absent where the recorder connects by itself. */
  readonly relay?: string;
}

/** PEM texts. */
export interface RecorderTls {
  /** Authorities that members' certificates come from. */
  readonly ca: string;
  /** What members are shown; null where they ask for no certificate. The key is not encrypted. */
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

/** Members that ask for Kerberos let in whom they take for one of them: the host of the principal is in a server line. */
export interface RecorderTicket {
  readonly login: KerberosLogin;
  /** What members are called. */
  readonly naming: ServiceNaming;
}

export type ToRecorder =
  | { readonly type: 'start'; readonly settings: RecorderSettings }
  /** Where the leader that serves now takes learners in; empty while none is known. */
  | { readonly type: 'follow'; readonly leader: readonly Member[] }
  | WritesMessage
  | WatchMessage;

/** What members report while the recorder receives a sync, in which the leader says nothing about its queue. */
export interface WritesMessage {
  readonly type: 'writes';
  readonly zxid: string;
  /** The size of the leader's last proposal; null where it is not known. */
  readonly proposalBytes: number | null;
}

/** Which znodes somebody looks at, besides those named before: changes of these are told at once. */
export interface WatchMessage {
  readonly type: 'watch';
  /** Comes back in `watched`; null where no answer is wanted. */
  readonly id: number | null;
  readonly nodes: readonly string[];
  /** With all below them. */
  readonly subtrees: readonly string[];
  readonly ended: { readonly nodes: readonly string[]; readonly subtrees: readonly string[] };
}

/** Changes of one kind of one znode, which were made right after each other. */
export interface ToldChange {
  readonly path: string;
  readonly kind: 'created' | 'deleted' | 'dataChanged' | 'childrenChanged' | 'aclChanged';
  /** Of each, oldest first. */
  readonly zxids: readonly string[];
  /** As the last one left it: the record of the protocol in base64. Null where there is no znode. */
  readonly stat: string | null;
  /** Who may read the znode; null where everybody may. */
  readonly acl: readonly Acl[] | null;
}

/**
 * `waiting` for a leader to be named, `connecting`, `receiving` what is missing, `level` with the leader, or `behind` by more than may wait:
 * then it left until it has written what it has. It is `lagging` while changes reach the history late, and `paused` while it stays away
 * to protect the leader.
 */
export type RecorderPhase =
  'waiting' | 'connecting' | 'receiving' | 'level' | 'lagging' | 'behind' | 'paused';

export interface RecorderStatus {
  readonly phase: RecorderPhase;
  /** Why it is not connected; null where it is, or never was. */
  readonly reason: string | null;
  /** Whole seconds, while it is `receiving` or `lagging`. */
  readonly behindSeconds?: number;
  /** Present while it is `paused`. */
  readonly pause?: { readonly cause: PauseCause; readonly untilMs: number };
  /** The last transaction in the history; null before the first. */
  readonly zxid: string | null;
  readonly znodes: number;
  /** The newest change; readers look for more when it grows. */
  readonly newestId: number;
}

export type FromRecorder =
  | { readonly type: 'status'; readonly status: RecorderStatus }
  /** Once a second, so that the console notices a process that hangs. */
  | { readonly type: 'alive' }
  /** Sessions that began, so that somebody can note their clients' addresses while they are there. */
  | { readonly type: 'sessions'; readonly began: readonly { readonly id: string; readonly atMs: number }[] }
  /** The Stats of what was named, nodes first, as of `zxid`. Null while the recorder is not level, so that it tells late. */
  | {
      readonly type: 'watched';
      readonly id: number;
      readonly zxid: string;
      readonly stats: readonly (string | null)[] | null;
    }
  /** `isMissed`: there were too many, and others are not told. */
  | { readonly type: 'changed'; readonly changes: readonly ToldChange[]; readonly isMissed: boolean }
  | { readonly type: 'failed'; readonly reason: string };
