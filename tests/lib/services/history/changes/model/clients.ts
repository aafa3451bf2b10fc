import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, type Acl } from '@/lib/protocol/data';
import type { Random } from '../../../../../sim/random';
import { childrenIn, type Truth } from './truth';
import type { World } from './world';

/** Three clients that make random, conflicting changes. Each change is recorded in the reference model (`Truth`). */

export const root = '/t';
const hotPaths = [`${root}/hot0`, `${root}/hot1`];
const acls: readonly (readonly Acl[])[] = [
  openAcl,
  ...[1, 2, 3, 4].map((host) => [...openAcl, { scheme: 'ip', id: `192.0.2.${host}`, perms: 1 }]),
];

const sessionOf = (client: ZooKeeperClient): string => `0x${client.status.sessionId!.toString(16)}`;
const bytesOf = (value: string | null): Buffer | null => (value === null ? null : Buffer.from(value));

export class Clients {
  private readonly clients: ZooKeeperClient[] = [];
  private values = 0;

  constructor(
    private readonly world: World,
    private readonly truth: Truth,
    private readonly random: Random,
  ) {}

  /** Runs before recording starts. Its session keeps writing, so one session is older than the history. */
  async plant(): Promise<void> {
    const { chroot } = this.world.options;
    if (chroot !== '') await (await this.world.connect('')).create(chroot, null, openAcl, 'persistent');
    const client = await this.world.connect();
    this.clients.push(client);
    for (const path of [root, ...hotPaths, `${root}/a`, `${root}/a/a`, `${root}/b`])
      await this.create(client, path);
    this.truth.log.length = 0;
  }

  async join(): Promise<void> {
    while (this.clients.length < 3) this.clients.push(await this.world.connect());
  }

  private value(): string | null {
    this.values += 1;
    return this.random.chance(0.15) ? this.random.pick([null, '']) : `v${this.values}`;
  }

  private async create(
    client: ZooKeeperClient,
    path: string,
    mode: 'persistent' | 'ephemeral' | 'persistentSequential' = 'persistent',
  ) {
    const value = this.value();
    const acl = this.random.pick(acls);
    const made = await client.create(path, bytesOf(value), [...acl], mode);
    this.truth.create(sessionOf(client), made.value.path, value, acl, mode === 'ephemeral');
  }

  private async set(client: ZooKeeperClient, path: string): Promise<void> {
    const value = this.value();
    await client.setData(path, bytesOf(value), -1);
    this.truth.set(sessionOf(client), path, value);
  }

  private async setAcl(client: ZooKeeperClient, path: string): Promise<void> {
    const acl = this.random.pick(acls);
    await client.setACL(path, acl, -1);
    this.truth.setAcl(sessionOf(client), path, acl);
  }

  private async remove(client: ZooKeeperClient, path: string): Promise<void> {
    await client.delete(path, -1);
    this.truth.note(sessionOf(client), path, 'delete', undefined);
  }

  /** Replaces a leaf and writes another znode in one transaction. */
  private async multi(client: ZooKeeperClient, leaf: string, other: string): Promise<void> {
    const made = this.value();
    const written = this.value();
    const acl = this.random.pick(acls);
    await client.multi([
      { op: 'delete', path: leaf, version: -1 },
      { op: 'create', path: leaf, data: bytesOf(made), acl, flags: 0 },
      { op: 'setData', path: other, data: bytesOf(written), version: -1 },
    ]);
    const who = sessionOf(client);
    this.truth.note(who, leaf, 'delete', undefined);
    this.truth.create(who, leaf, made, acl);
    this.truth.set(who, other, written);
  }

  private async leave(index: number): Promise<void> {
    const who = sessionOf(this.clients[index]!);
    await this.clients[index]!.close();
    for (const [path, { owner }] of [...this.truth.tree])
      if (owner === who) this.truth.note(who, path, 'delete', undefined);
    this.clients[index] = await this.world.connect();
  }

  /** One application writes most of the time. */
  async hotStep(): Promise<void> {
    const { random } = this;
    const client = random.chance(0.8) ? this.clients[1]! : random.pick(this.clients);
    const path = random.pick(hotPaths);
    await (random.chance(0.05) ? this.setAcl(random.pick(this.clients), path) : this.set(client, path));
  }

  async step(): Promise<void> {
    const { random } = this;
    const { tree } = this.truth;
    const index = random.int(0, 2);
    const client = this.clients[index]!;
    const paths = [...tree.keys()].sort();
    const old = random.pick(paths);
    const leaves = paths.filter((one) => childrenIn(tree, one).length === 0 && !hotPaths.includes(one));
    const leaf = leaves.length === 0 ? null : random.pick(leaves);
    const parents = paths.filter((one) => one.split('/').length < 4 && tree.get(one)!.owner === null);
    const fresh = `${random.pick(parents)}/${random.pick(['a', 'b', 'c'])}`;
    const dice = random.next();
    if (dice < 0.3 && !tree.has(fresh))
      return this.create(client, fresh, dice < 0.05 ? 'ephemeral' : 'persistent');
    if (dice < 0.02) return this.create(client, fresh, 'persistentSequential');
    if (dice < 0.55 || leaf === null) return this.set(client, old);
    if (dice < 0.68) return this.setAcl(client, old);
    if (dice < 0.9) await this.remove(client, leaf);
    if (dice < 0.8) return;
    if (dice < 0.9) return this.create(random.pick(this.clients), leaf);
    if (dice < 0.98) return leaf === old ? undefined : this.multi(client, leaf, old);
    if (index > 0) await this.leave(index);
  }
}
