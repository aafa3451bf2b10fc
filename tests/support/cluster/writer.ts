import { setTimeout as delay } from 'node:timers/promises';
import { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';

const writeIntervalMs = 50;

function connect(hosts: readonly string[], requestTimeoutMs: number): ZooKeeperClient {
  const members = hosts.map((host) => ({ host, port: 2181 }));
  const client = new ZooKeeperClient({
    connection: { members, chroot: '' },
    sessionTimeoutMs: 30_000,
    requestTimeoutMs,
  });
  client.connect();
  return client;
}

/** Creates znodes through each member all the time, so that a second leader would acknowledge writes too. */
export class Writer {
  readonly acknowledged: string[] = [];
  private readonly running: Promise<unknown>;
  private count = 0;
  private isStopped = false;

  constructor(hosts: readonly string[]) {
    this.running = Promise.all(hosts.map((host) => this.writeThrough(host)));
  }

  private async writeThrough(host: string): Promise<void> {
    while (!this.isStopped) {
      // A new client has seen no zxid, so it also accepts a member that lost writes.
      const client = connect([host], 2_000);
      try {
        while (!this.isStopped) {
          const name = `w${(this.count += 1)}`;
          await client.create(`/${name}`, null, openAcl, 'persistent');
          this.acknowledged.push(name);
          await delay(writeIntervalMs);
        }
      } catch {
        // The write may or may not have happened.
        await delay(writeIntervalMs);
      } finally {
        client.close();
      }
    }
  }

  /** The acknowledged writes that this member lacks. */
  async missingOn(host: string): Promise<string[]> {
    const expected = [...this.acknowledged];
    const client = connect([host], 60_000);
    try {
      await client.sync('/');
      const names = new Set((await client.getChildren('/')).value.children);
      return expected.filter((name) => !names.has(name));
    } finally {
      client.close();
    }
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await this.running;
  }
}
