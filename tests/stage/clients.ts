import { connect } from 'node:net';
import type { Member } from '@/lib/base/connection-string';
import { ZooKeeperClient } from '@/lib/client/client';
import { numberedAddress } from './names';
import { stagingHost } from './sizes';

/** Only this digest user may read or change the staging tree. The console does not know it. */
export const stagingUser = { name: 'staging', password: 'example-staging' };

/** The sessions of the company's hosts. */
export class Clients {
  private readonly sessions = new Map<string, ZooKeeperClient>();

  constructor(members: readonly Member[], names: readonly string[]) {
    const login = { scheme: 'digest', auth: Buffer.from(`${stagingUser.name}:${stagingUser.password}`) };
    for (const [index, name] of names.entries()) {
      // A stock member accepts 60 connections from one address.
      const localAddress = numberedAddress('127.20', index);
      const client = new ZooKeeperClient({
        connection: { members, chroot: '' },
        sessionTimeoutMs: 40_000,
        requestTimeoutMs: 120_000,
        credentials: name === stagingHost ? [login] : [],
        dial: ({ host, port }) => connect({ host, port, localAddress }),
      });
      client.connect();
      this.sessions.set(name, client);
    }
  }

  of(name: string): ZooKeeperClient {
    const client = this.sessions.get(name);
    if (client === undefined) throw new RangeError(`The stage has no client ${name}.`);
    return client;
  }

  async close(): Promise<void> {
    await Promise.all([...this.sessions.values()].map((client) => client.close()));
  }
}
