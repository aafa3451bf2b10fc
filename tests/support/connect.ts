import { ZooKeeperClient } from '@/lib/client/client';
import type { ClientOptions } from '@/lib/client/client-options';

/** Connects the console's own client to one server on this machine. The test must close it. */
export function connectTo(port: number, options: Partial<ClientOptions> = {}): ZooKeeperClient {
  const client = new ZooKeeperClient({
    connection: { members: [{ host: '127.0.0.1', port }], chroot: '' },
    sessionTimeoutMs: 10_000,
    requestTimeoutMs: 30_000,
    ...options,
  });
  client.connect();
  return client;
}
