/** `import … from 'zoodeck/client'`: the ZooKeeper client, for programs that install this package. */

export { type ConnectionString, parseConnectionString } from '@/lib/base/connection-string';
export { type Acl, openAcl, permissions, type Stat } from '@/lib/protocol/data';
export { type ErrorName, isKeeperError, KeeperError } from '@/lib/protocol/errors';
export type { MultiOp, MultiResult } from '@/lib/protocol/multi';
export type { KerberosLogin } from '@/lib/sasl/kerberos/login';
export { defaultNaming, type ServiceNaming } from '@/lib/sasl/kerberos/service-names';
export { KerberosClient } from '@/lib/sasl/kerberos-client';
export { ZooKeeperClient } from './client';
export {
  ACL,
  createClient,
  CreateMode,
  type CreateOptions,
  Event,
  Exception,
  Id,
  Permission,
  State,
} from './create-client';
export { ConnectionFault, type ConnectionFaultKind, isConnectionFault, MultiError } from './faults';
export { retry, retryFor, type RetryOptions, type RetryPolicy, retryTimes, retryWithBackoff } from './retry';
export type { ClientOptions } from './client-options';
export type { Answered, WatchEvent } from './session-client';
export type { SessionState, SessionStatus } from './session-status';
export type { Connecting, Dialer } from './dialer';
export type { ConnectionTls } from './tls';
export type { Dial } from './transports';
