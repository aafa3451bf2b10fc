import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import type { MultiOp } from '@/lib/protocol/multi';
import { isDescendant, parentPath } from '@/lib/protocol/path';
import type { Random } from '../../sim/random';

/** The only client that writes below a path. Each value is unique, so it identifies its change. */

export interface TrueChange {
  /** Its position among all changes. */
  readonly index: number;
  readonly kind: 'create' | 'set' | 'delete';
  readonly path: string;
  /** Null for a deletion. */
  readonly value: string | null;
  /** The index of the znode's creation. */
  readonly life: number;
  /** It is not part of a burst or of a brief znode. */
  readonly isPlain: boolean;
  /** These three are set when it is acknowledged. */
  zxid: bigint;
  sentMs: number;
  ackMs: number;
}

const names = [
  ['a', 'a', 'b'],
  ['x', 'y', 'z'],
  ['p', 'q'],
  ['m', 'n'],
];

function operationOf({ kind, path, value }: TrueChange): MultiOp {
  if (kind === 'delete') return { op: 'delete', path, version: -1 };
  const data = Buffer.from(value!);
  if (kind === 'set') return { op: 'setData', path, data, version: -1 };
  return { op: 'create', path, data, acl: [...openAcl], flags: 0 };
}

export class RandomWriter {
  readonly truth: TrueChange[] = [];
  /** The life of each existing znode. */
  private readonly lives = new Map<string, number>();
  private readonly ephemerals = new Set<string>();
  private owner: ZooKeeperClient | null = null;
  private readonly client: ZooKeeperClient;
  private isPlain = true;

  constructor(
    private readonly base: string,
    private readonly random: Random,
    private readonly connect: () => ZooKeeperClient,
  ) {
    this.client = connect();
  }

  async start(): Promise<void> {
    await this.send(this.plan('create', this.base));
    for (let count = 0; count < 12; count += 1) await this.send(this.creations(this.anyPath()));
  }

  async sync(): Promise<void> {
    for (const client of [this.client, this.owner]) await client?.sync('/');
  }

  async close(): Promise<void> {
    await Promise.all([this.client.close(), this.owner?.close()]);
  }

  async write(steps: number): Promise<void> {
    const { random } = this;
    const set = () => this.send(this.plan('set', this.existing()));
    const create = () => this.send(this.creations(this.anyPath()));
    const remove = () => this.send(this.deletions(this.existing()));
    const multi = () => this.send([...this.anyChanges(), ...this.anyChanges(), ...this.anyChanges()], true);
    const ephemeral = () => (random.chance(0.7) ? this.createEphemeral() : this.endSession());
    const plain = [set, set, set, set, create, create, create, remove, multi, ephemeral];
    const fast = [() => this.burst(), () => this.recreate(), () => this.brief(), () => this.flurry()];
    for (let step = 0; step < steps; step += 1) {
      this.isPlain = random.chance(0.75);
      await random.pick(this.isPlain ? plain : fast)();
    }
  }

  private burst(): Promise<void> {
    const path = this.existing();
    return this.send(Array.from({ length: this.random.int(2, 30) }, () => this.plan('set', path)).flat());
  }

  private recreate(): Promise<void> {
    const path = this.existing();
    const changes = [this.maybeSet(path), this.deletions(path), this.creations(path), this.maybeSet(path)];
    return this.send(changes.flat());
  }

  private brief(): Promise<void> {
    const path = this.anyPath();
    const made = this.creations(path);
    return this.send(
      made.length === 0 ? [] : [...made, ...this.maybeSet(path), ...this.deletions(made[0]!.path)],
    );
  }

  /** Several changes of one znode and its parent. */
  private flurry(): Promise<void> {
    const path = this.anyPath();
    const step = () => this.anyChanges(this.random.chance(0.75) ? path : parentPath(path));
    return this.send(Array.from({ length: this.random.int(3, 6) }, step).flat());
  }

  private async createEphemeral(): Promise<void> {
    const changes = this.creations(`${parentPath(this.anyPath())}/e${this.random.int(1, 2)}`);
    const last = changes.pop();
    if (last === undefined) return;
    await this.send(changes);
    this.ephemerals.add(last.path);
    this.owner ??= this.connect();
    await this.acknowledged(
      [last],
      this.owner.create(last.path, Buffer.from(last.value!), openAcl, 'ephemeral'),
    );
  }

  private async endSession(): Promise<void> {
    const { owner, client } = this;
    const changes = [...this.ephemerals].flatMap((path) => this.plan('delete', path));
    if (owner === null || changes.length === 0) return;
    this.owner = null;
    const end = async () => {
      await owner.close();
      await client.sync('/');
      return { zxid: (await client.exists(parentPath(changes[0]!.path))).value!.pzxid };
    };
    await this.acknowledged(changes, end());
  }

  private anyPath(): string {
    const depth = this.random.pick([2, 2, 2, 3, 3, 4]);
    return [this.base, ...names.slice(0, depth).map((level) => this.random.pick(level))].join('/');
  }

  private existing(): string {
    return this.random.pick([...this.lives.keys()]);
  }

  private anyChanges(path = this.anyPath()): TrueChange[] {
    if (!this.lives.has(path)) return this.creations(path);
    return this.random.chance(0.5) ? this.plan('set', path) : this.deletions(path);
  }

  private maybeSet(path: string): TrueChange[] {
    return this.random.chance(0.5) ? this.plan('set', path) : [];
  }

  private creations(path: string): TrueChange[] {
    return this.lives.has(path) ? [] : [...this.creations(parentPath(path)), ...this.plan('create', path)];
  }

  private deletions(path: string): TrueChange[] {
    if (path === this.base) return [];
    const all = [...this.lives.keys()].filter((one) => one === path || isDescendant(one, path));
    return all
      .toSorted()
      .toReversed()
      .flatMap((one) => this.plan('delete', one));
  }

  private plan(kind: TrueChange['kind'], path: string): TrueChange[] {
    const index = this.truth.length;
    const life = this.lives.get(path) ?? index;
    const value = kind === 'delete' ? null : `v${index}`;
    if (kind === 'delete') for (const all of [this.lives, this.ephemerals]) all.delete(path);
    else this.lives.set(path, life);
    this.truth.push({ index, kind, path, value, life, isPlain: this.isPlain, zxid: 0n, sentMs: 0, ackMs: 0 });
    return this.truth.slice(index);
  }

  /** Sends them as one transaction, or as single requests without waiting in between. */
  private async send(changes: readonly TrueChange[], isMulti = this.random.chance(0.15)): Promise<void> {
    if (changes.length === 0) return;
    if (isMulti) return this.acknowledged(changes, this.client.multi(changes.map(operationOf)));
    await Promise.all(changes.map((change) => this.acknowledged([change], this.request(change))));
  }

  private request({ kind, path, value }: TrueChange): Promise<{ zxid: bigint }> {
    if (kind === 'delete') return this.client.delete(path, -1);
    if (kind === 'set') return this.client.setData(path, Buffer.from(value!), -1);
    return this.client.create(path, Buffer.from(value!), openAcl, 'persistent');
  }

  private async acknowledged(
    changes: readonly TrueChange[],
    reply: Promise<{ zxid: bigint }>,
  ): Promise<void> {
    const sentMs = Date.now() - 1;
    const { zxid } = await reply;
    for (const change of changes) Object.assign(change, { zxid, sentMs, ackMs: Date.now() });
  }
}
