import { openAcl, permissions } from '@/lib/protocol/data';
import type { OpName } from '@/lib/protocol/ops';
import { createFlags, watchModes } from '@/lib/protocol/proto';
import { Random } from '../../sim/random';
import type { Stage } from '../../support/stage';
import { foreign, node, scenario } from './scenario';

/**
 * Random conversations: three sessions that may log in, a tree with a few names, every operation with valid and invalid
 * arguments, watches of all kinds, and sessions that close and reconnect. Each seed gives one conversation.
 */

type Body = Record<string, unknown>;

const any = -1;
const actors = ['a', 'b', 'c'];
const names = ['', '/x', '/y', '/x/x', '/x/y', '/y/x', '/x/x/x'];
const acls = [
  openAcl,
  openAcl,
  openAcl,
  openAcl,
  [{ perms: permissions.READ, scheme: 'world', id: 'anyone' }],
  [{ perms: permissions.ALL & ~permissions.CREATE, scheme: 'world', id: 'anyone' }],
  [{ perms: permissions.ALL, scheme: 'auth', id: '' }],
  [],
];

class Talk {
  constructor(
    private readonly s: Stage,
    private readonly random: Random,
    private readonly root: string,
  ) {}

  private path(): string {
    return this.root + this.random.pick(names);
  }

  private version(): number {
    return this.random.pick([any, any, 0, 1, 2]);
  }

  private creation(): readonly [OpName, Body] {
    const { random } = this;
    const op = random.pick(['create', 'create', 'create2', 'createContainer'] as const);
    const flags = op === 'createContainer' ? createFlags.container : random.pick([0, 0, 0, 1, 1, 2, 3, 4, 9]);
    return [op, node(this.path(), random.pick(['', 'x', 'long', null]), flags, [...random.pick(acls)])];
  }

  private write(): readonly [OpName, Body] {
    const { random } = this;
    const kind = random.int(0, 9);
    if (kind < 5) return this.creation();
    const path = this.path();
    if (kind < 7) return ['delete', { path, version: this.version() }];
    if (kind < 9)
      return ['setData', { path, data: random.pick([Buffer.from('set'), null]), version: this.version() }];
    return ['check', { path, version: this.version() }];
  }

  private read(): readonly [OpName, Body] {
    const { random } = this;
    const path = this.path();
    const watch = random.chance(0.5);
    switch (random.int(0, 8)) {
      case 0:
        return ['getACL', { path }];
      case 1:
        return ['getAllChildrenNumber', { path }];
      case 2:
        return ['getEphemerals', { prefixPath: path }];
      case 3:
        return ['sync', { path }];
      case 4:
        return [
          'addWatch',
          { path, mode: random.pick([watchModes.persistent, watchModes.persistentRecursive]) },
        ];
      case 5:
        return ['removeWatches', { path, type: random.int(1, 3) }];
      default:
        return [random.pick(['exists', 'getData', 'getChildren', 'getChildren2'] as const), { path, watch }];
    }
  }

  private async multi(name: string): Promise<void> {
    const { random } = this;
    const parts = Array.from({ length: random.int(0, 4) }, () => this.write());
    if (random.chance(0.05)) parts.push(this.read());
    await this.s.call(name, 'multi', foreign(parts));
  }

  /** Pipelines several requests. Replies must arrive in order, with events at the correct positions. */
  private async burst(name: string): Promise<void> {
    for (let count = this.random.int(2, 5); count > 0; count -= 1) {
      const [op, body] = this.random.chance(0.7) ? this.write() : this.read();
      if (op !== 'check') this.s.send(name, op, body);
    }
    await this.s.receive(name);
  }

  private async setAcl(name: string): Promise<void> {
    const acl = [...this.random.pick(acls)];
    await this.s.call(name, 'setACL', { path: this.path(), acl, version: this.version() });
  }

  private async leaveAndReturn(name: string): Promise<void> {
    const { s, random } = this;
    const { sessionId, passwd } = s.session(name);
    if (random.chance(0.5)) {
      await s.call(name, 'closeSession', null);
      await s.expectClosed(name);
      await s.open(name);
    } else {
      await s.open(name, { sessionId, passwd, readOnly: false, lastZxidSeen: 0n });
    }
  }

  async step(): Promise<void> {
    const { s, random } = this;
    const name = random.pick(actors);
    const kind = random.next();
    if (kind < 0.35) {
      const [op, body] = this.write();
      await s.call(name, ...(op === 'check' ? this.read() : ([op, body] as const)));
    } else if (kind < 0.65) await s.call(name, ...this.read());
    else if (kind < 0.8) await this.multi(name);
    else if (kind < 0.9) await this.burst(name);
    else if (kind < 0.94) await this.setAcl(name);
    else if (kind < 0.96)
      await s.call(
        name,
        'auth',
        { type: 0, scheme: 'digest', auth: Buffer.from(`u${random.int(0, 1)}:p`) },
        -4,
      );
    else await this.leaveAndReturn(name);
    for (const other of actors) await s.settle(other);
  }
}

export function randomScenario(seed: number) {
  return scenario(`conversation ${seed}`, async (s) => {
    for (const name of actors) await s.open(name);
    const root = `/r${seed}`;
    await s.call('a', 'create', node(root));
    const talk = new Talk(s, new Random(seed), root);
    for (let step = 0; step < 60; step += 1) await talk.step();
  });
}

/**
 * CONFORMANCE_SEEDS=FROM..TO runs other seeds. About one in four hundred differs when a closing session had several
 * ephemerals, because Apache deletes them in the order of a hash set.
 */
const [, from, to] = /^(\d+)\.\.(\d+)$/.exec(process.env.CONFORMANCE_SEEDS ?? '') ?? ['', '1', '40'];

export const randomScenarios = Array.from({ length: Number(to) - Number(from) + 1 }, (_, index) =>
  randomScenario(Number(from) + index),
);
