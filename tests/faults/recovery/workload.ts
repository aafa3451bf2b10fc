import assert from 'node:assert/strict';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { createFlags } from '@/lib/protocol/proto';
import { limitsText, noLimits } from '@/lib/protocol/quota';
import { until } from '../../support/wait';
import { Model } from './model';

const aclFor = (user: string): Acl[] => [
  { perms: permissions.READ, scheme: 'world', id: 'anyone' },
  { perms: permissions.ALL, scheme: 'digest', id: `${user}:digest` },
];

/** Makes writes of every kind below `/app`, and records each in the model when it is acknowledged. */
export class Workload {
  readonly model = new Model();
  private rounds = 0;

  constructor(private readonly client: () => ZooKeeperClient) {}

  private async create(znode: string, data = '', acl = openAcl): Promise<void> {
    const { stat } = (await this.client().create(znode, Buffer.from(data), acl, 'persistent')).value;
    this.model.create(stat.czxid, znode, data, acl);
  }

  /** Returns the time of the transaction. */
  async setData(znode: string, data: string): Promise<number> {
    const stat = (await this.client().setData(znode, Buffer.from(data), -1)).value;
    this.model.setData(stat.mzxid, znode, data);
    return Number(stat.mtime);
  }

  private async delete(znode: string): Promise<void> {
    this.model.delete((await this.client().delete(znode, -1)).zxid, znode);
  }

  private async enqueue(): Promise<void> {
    const expected = `/app/queue/job-${this.model.nextSequence('/app/queue')}`;
    const { value } = await this.client().create(
      '/app/queue/job-',
      Buffer.from('job'),
      openAcl,
      'persistentSequential',
    );
    assert.equal(value.path, expected);
    this.model.create(value.stat.czxid, value.path, 'job');
  }

  async prepare(): Promise<void> {
    const plain = (znode: string, data = '') =>
      this.client().create(znode, Buffer.from(data), openAcl, 'persistent');
    for (const znode of ['/alive', '/filler', '/zookeeper/quota/app', '/zookeeper/quota/app/full'])
      await plain(znode);
    for (const znode of ['', '/config', '/queue', '/clients', '/held', '/full'])
      await this.create(`/app${znode}`);
    await plain('/zookeeper/quota/app/full/zookeeper_limits', limitsText({ ...noLimits, countHard: 2 }));
    await plain('/zookeeper/quota/app/full/zookeeper_stats', 'count=0,bytes=0');
    await this.create('/app/full/last');
    const { value } = await this.client().create(
      '/app/day',
      Buffer.from('ttl'),
      openAcl,
      'persistentWithTtl',
      86_400_000,
    );
    this.model.create(value.stat.czxid, value.path, 'ttl');
  }

  async round(): Promise<void> {
    const name = `r${(this.rounds += 1)}`;
    await this.create(`/app/${name}`, name, aclFor(name));
    await this.setData('/app/config', name);
    const acl = aclFor(`admin-${name}`);
    this.model.setAcl((await this.client().setACL('/app/config', acl, -1)).zxid, '/app/config', acl);
    await this.enqueue();
    await this.enqueue();
    // Without the newest child, the next sequence number cannot be guessed from the children.
    await this.delete(this.model.childrenOf('/app/queue').at(-1)!);
    const fields = { data: Buffer.alloc(0), acl: [...openAcl] };
    const box = `/app/held/box-${name}`;
    const ttl = `/app/held/ttl-${name}`;
    const operations = [
      { op: 'createContainer', path: box, flags: createFlags.container, ...fields },
      { op: 'createTTL', path: ttl, flags: createFlags.persistentWithTtl, ttl: 1n, ...fields },
      { op: 'create', path: `${box}/child`, flags: 0, ...fields },
      { op: 'create', path: `${ttl}/child`, flags: 0, ...fields },
    ] as const;
    const { zxid } = await this.client().multi(operations);
    for (const { path } of operations) this.model.create(zxid, path, '');
  }

  /**
   * Checks behaviour that reads do not show: containers and TTL znodes are removed after their last child, the quota is
   * enforced, and the sequence continues.
   */
  async assertBehaviour(): Promise<void> {
    const client = this.client();
    const held = this.model.childrenOf('/app/held');
    assert.match(`${held[0]} ${held.at(-1)}`, /box.*ttl/);
    for (const parent of [held[0]!, held.at(-1)!]) {
      await this.delete(`${parent}/child`);
      await until(
        `${parent} is removed`,
        async () => (await client.exists(parent)).value === null || undefined,
      );
      this.model.delete((await client.exists('/app/held')).value!.pzxid, parent);
    }
    await assert.rejects(client.create('/app/full/more', null, openAcl, 'persistent'), /quota/i);
    await this.enqueue();
  }
}
