import type { ConnectionString } from '@/lib/base/connection-string';
import type { EventName } from '@/lib/protocol/proto';
import type { Login } from '@/lib/sasl/digest-md5';
import type { KerberosClient } from '@/lib/sasl/kerberos-client';
import type { Capabilities } from './capabilities';
import type { Dialer } from './dialer';
import type { FaultReport } from './listeners';

export interface ConnectionOptions {
  readonly connection: ConnectionString;
  readonly sessionTimeoutMs: number;
  /** The timeout per member for connecting, TLS and the session handshake together. */
  readonly connectTimeoutMs: number;
  /** A larger reply is discarded: the request fails with `tooLarge`, and the connection stays open. */
  readonly replyBytesMax: number;
  /** Allows a read-only member if no member has a quorum. */
  readonly readOnly: boolean;
  readonly dialer: Dialer;
  readonly sasl: Login | KerberosClient | null;
  readonly random: () => number;
  /** Receives the errors of callbacks and watchers. */
  readonly report: FaultReport;
  readonly capabilities: Capabilities;
  readonly onSent: (member: string, count: number) => void;
  /** Returns the frames that restore the watches on a new connection, given the last zxid seen. */
  readonly watchFrames: (member: string, lastZxid: bigint) => Buffer[];
}

export type SessionState = 'connecting' | 'connected' | 'readOnly' | 'disconnected' | 'authFailed' | 'closed';

/** The current state of the session. Times are epoch milliseconds. */
export interface SessionStatus {
  readonly state: SessionState;
  readonly sessionId: bigint | null;
  readonly member: string | null;
  readonly timeoutMs: number | null;
  readonly since: number;
  readonly fault: string | null;
  readonly nextAttemptAt: number | null;
}

export interface WatchNotification {
  readonly type: number;
  /** The path as the member sent it, including the chroot. */
  readonly path: string;
  /** The zxid of the change, or null for members before 3.9. */
  readonly zxid: bigint | null;
}

export interface WatchEvent {
  readonly type: EventName;
  readonly path: string;
  readonly zxid: bigint | null;
}
