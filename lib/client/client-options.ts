import type { ConnectionString } from '@/lib/base/connection-string';
import type { Stat } from '@/lib/protocol/data';
import type { Login } from '@/lib/sasl/digest-md5';
import type { KerberosClient } from '@/lib/sasl/kerberos-client';
import type { VersionOf } from './capabilities';
import type { FaultReport } from './listeners';
import type { Dialling } from './transports';

export interface ClientOptions extends Dialling {
  readonly connection: ConnectionString;
  readonly sessionTimeoutMs: number;
  readonly connectTimeoutMs?: number;
  /** The timeout of each operation, from the call to the reply, including the wait for a connection. */
  readonly requestTimeoutMs?: number;
  /** The members' jute.maxbuffer. A larger request would close the connection, so the client rejects it. */
  readonly requestBytesMax?: number;
  readonly replyBytesMax?: number;
  /** The SASL login (password or Kerberos), which runs before any request. */
  readonly sasl?: Login | KerberosClient | null;
  readonly credentials?: readonly { readonly scheme: string; readonly auth: Buffer }[];
  readonly random?: () => number;
  /** Allows a read-only member, which may serve stale data, if no member has a quorum. */
  readonly readOnly?: boolean;
  /** Receives the errors of listeners and watchers. These errors have no other effect. */
  readonly onListenerFault?: FaultReport;
  /**
   * Returns the version of a member (`host:port`), such as `3.8.4` or `v25.8.3.66-lts`, which determines the supported
   * operations. If the version is unknown, the client reads the member's system znodes on each connection.
   */
  readonly versionOf?: VersionOf;
  /** Called for each request, in the caller's async context. */
  readonly onRequest?: () => void;
  /** Called with the member (`host:port`) and the number of requests that were sent to it, except connect requests. */
  readonly onSent?: (member: string, count: number) => void;
  /** Called with each Stat that is read. `listBytes` is the size of the child list in the same reply, or null. */
  readonly onStat?: (path: string, stat: Stat, listBytes: number | null) => void;
  /** Called for each znode that this client has no permission to read. */
  readonly onRefused?: (path: string) => void;
}
