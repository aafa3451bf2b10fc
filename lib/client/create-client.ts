import * as zookeeper from 'node-zookeeper-client';
import { parseConnectionString } from '@/lib/base/connection-string';
import { ZooKeeperClient } from './client';
import type { ClientOptions } from './client-options';

/** The exports of node-zookeeper-client, so that a program that uses that package only has to change its import. */

export const { ACL, CreateMode, Event, Exception, Id, Permission, State } = zookeeper;

export interface CreateOptions extends Omit<Partial<ClientOptions>, 'connection' | 'sessionTimeoutMs'> {
  /** In milliseconds. The default is 30,000. */
  readonly sessionTimeout?: number;
  /** How often calls with a callback are retried after a connection loss. For promises, use `retry`. */
  readonly retries?: number;
  /** Has no effect: the client uses exponential backoff between connection attempts. */
  readonly spinDelay?: number;
}

/** Creates a client for `host:port,host:port/chroot`. Call `connect()` to open the connection. */
export function createClient(
  connectionString: string,
  { sessionTimeout = 30_000, retries = 0, ...options }: CreateOptions = {},
): ZooKeeperClient {
  const connection = parseConnectionString(connectionString);
  if (typeof connection === 'string')
    throw new TypeError(`The connection string is not valid: ${connection}`);
  const client = new ZooKeeperClient({ ...options, connection, sessionTimeoutMs: sessionTimeout });
  client.options.retries = retries;
  return client;
}
