import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { limitsPath, limitsText, noLimits, statsPath } from '@/lib/protocol/quota';
import { ancestorPaths } from '@/lib/protocol/path';
import type { Random } from '../../../../../sim/random';
import { ownAcl, type Side, type World } from './world';

/** The application whose znodes the jobs change. Each value that it writes is unique. */

const { ALL, READ, CREATE, DELETE } = permissions;
const readable: Acl = { ...openAcl[0]!, perms: READ };
const usual = [openAcl, openAcl, openAcl, ownAcl(), [...ownAcl(), readable]];
const tight = [ownAcl(ALL - CREATE), ownAcl(ALL - DELETE), [readable]];
export const secretAcl = [...ownAcl(), { scheme: 'ip', id: '192.0.2.1', perms: READ }];

export const allActs = ['set', 'delete', 'child', 'consumed', 'deleteAll', 'acl', 'recreate', 'default'];

export class OtherClient {
  private written = 0;
  acts: readonly string[] = allActs;

  constructor(
    private readonly world: World,
    private readonly random: Random,
  ) {}

  value(): Buffer {
    return Buffer.from(`old value ${(this.written += 1)}`.padEnd(this.random.pick([0, 0, 0, 300])));
  }

  /** Creates a tree with queues and containers, and sometimes with ACLs that restrict the console. */
  async grow(root: string, size: number): Promise<void> {
    const { random } = this;
    const { client } = this.world.main;
    const tightShare = random.pick([0, 0, 0, 0.08]);
    await client.create(root, this.value(), openAcl, random.chance(0.2) ? 'container' : 'persistent');
    const parents = [root];
    for (let number = 0; number < size; number += 1) {
      const path = `${random.pick(parents)}/n${number}`;
      const acl = random.pick(random.chance(tightShare) ? tight : usual);
      const kind = random.pick(['leaf', 'leaf', 'leaf', 'leaf', 'leaf', 'parent', 'container', 'queue']);
      await client.create(path, this.value(), acl, kind === 'container' ? 'container' : 'persistent');
      if (kind === 'parent' || kind === 'container') parents.push(path);
      if (kind === 'container') await client.create(`${path}/first`, this.value(), acl, 'persistent');
      for (let left = kind === 'queue' ? random.int(1, 4) : 0; left > 0; left -= 1) {
        const { value } = await client.create(`${path}/item-`, this.value(), acl, 'persistentSequential');
        if (random.chance(0.4)) await client.delete(value.path, -1);
      }
    }
    this.world.catchUp();
  }

  /** Creates the largest value that fits in a request. */
  async createLargest(path: string, limit: number): Promise<void> {
    const value = this.value()
      .toString()
      .padEnd(limit - 47 - path.length);
    await this.world.main.client.create(path, Buffer.from(value), openAcl, 'persistent');
    this.world.catchUp();
  }

  /** Allows only `room` more znodes below the path. */
  async setQuota({ client, tree }: Side, path: string, room: number): Promise<void> {
    const count = tree.below(path).length;
    for (const at of ancestorPaths(limitsPath(path)).slice(3))
      await client.create(at, null, openAcl, 'persistent');
    const limits = limitsText({ ...noLimits, countHard: Math.max(1, count + room) });
    await client.create(limitsPath(path), Buffer.from(limits), openAcl, 'persistent');
    await client.create(statsPath(path), Buffer.from('count=0,bytes=0'), openAcl, 'persistent');
  }

  /**
   * Changes a few znodes. ZooKeeper cannot check an ACL or a czxid when it deletes, so those stay as they are while a chunk
   * may have been checked already.
   */
  async meddle(roots: readonly (readonly [Side, string])[], isDuringRun: boolean): Promise<void> {
    const { random, world } = this;
    const acts = this.acts.filter((act) => !isDuringRun || !['acl', 'recreate', 'default'].includes(act));
    for (let left = acts.length === 0 ? 0 : random.int(1, 3); left > 0; left -= 1) {
      world.catchUp();
      const act = random.pick(acts);
      const fitting = roots.filter(([{ tree }, path]) => tree.znodes.has(path) !== (act === 'default'));
      const [side, root] = random.pick(fitting.length > 0 ? fitting : roots);
      const path = act === 'default' ? root : random.pick([root, ...side.tree.below(root)]);
      await this.act(side, act, path).catch((error: unknown) => {
        if (!isKeeperError(error)) throw error;
      });
    }
    world.catchUp();
  }

  private async act({ client, tree }: Side, act: string, path: string): Promise<unknown> {
    if (act === 'set') return client.setData(path, this.value(), -1);
    if (act === 'acl') return client.setACL(path, secretAcl, -1);
    if (act === 'child' || act === 'consumed') {
      const { value } = await client.create(`${path}/item-`, this.value(), openAcl, 'persistentSequential');
      return act === 'consumed' && client.delete(value.path, -1);
    }
    if (act === 'deleteAll') for (const at of tree.below(path).reverse()) await client.delete(at, -1);
    else if (act !== 'default') await client.delete(path, -1);
    return (
      (act === 'recreate' || act === 'default') && client.create(path, this.value(), openAcl, 'persistent')
    );
  }
}
