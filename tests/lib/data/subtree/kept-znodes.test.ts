import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { KeptZnodes } from '@/lib/data/subtree/kept-znodes';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import { TreeVersions } from '@/lib/data/subtree/tree-versions';
import type { Stat } from '@/lib/protocol/data';
import { KeeperError } from '@/lib/protocol/errors';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { Random } from '../../../sim/random';

const parents = ['/a', '/b', '/c'];
const paths = [...parents, ...parents.flatMap((path) => [`${path}/x`, `${path}/y`])];
const reads = paths.flatMap((path) => (['stat', 'data', 'list'] as const).map((want) => ({ path, want })));
type Read = (typeof reads)[number];

interface Znode {
  readonly stat: Stat;
  readonly text: string;
  readonly isClosed: boolean;
}
type State = ReadonlyMap<string, Znode>;

const namesIn = (state: State, path: string): string[] =>
  [...state.keys()].filter((one) => parentPath(one) === path).map(nodeName);

/** The reference: what a member with this state answers. A closed znode still shows its Stat. */
function answerIn(state: State, { path, want }: Read): unknown {
  const znode = state.get(path);
  if (znode === undefined) return null;
  if (want === 'stat') return znode.stat;
  if (znode.isClosed) return 'NOAUTH';
  return want === 'data' ? [znode.stat, znode.text] : namesIn(state, path);
}

async function answerOf(tree: TreeSource, { path, want }: Read): Promise<unknown> {
  if (want === 'list') return tree.children(path).catch(() => 'NOAUTH');
  const [node = null] = await readZnodes(tree, [path], { data: want === 'data' });
  if (node === null || want === 'stat') return node && node.stat;
  return node.readable ? [node.stat, String(node.data)] : 'NOAUTH';
}

/** A member whose clients also write between the requests of a pass. */
class ModelMember {
  state: State = new Map();
  /** All states since the pass began. */
  states: State[] = [];
  requests = 0;
  changesPerRequest = 0;
  readonly refused = new Set<string>();
  private zxid = 1n;
  private readonly probes = new Set<bigint>();
  private readonly versions = new TreeVersions((from, to) => {
    for (let zxid = from + 1n; zxid <= to; zxid += 1n) if (!this.probes.has(zxid)) return false;
    return true;
  });

  constructor(
    private readonly random: Random,
    private readonly hasMultiRead: boolean,
  ) {}

  probe(): void {
    this.probes.add((this.zxid += 1n));
  }

  change(path = this.random.pick(paths), kind = this.random.pick(['set', 'set', 'acl', 'delete'])): void {
    const zxid = (this.zxid += 1n);
    const next = new Map(this.state);
    const znode = next.get(path);
    const parent = next.get(parentPath(path));
    const edit = (at: string, old: Znode, stat: Partial<Stat>, rest: Partial<Znode> = {}) =>
      next.set(at, { ...old, ...rest, stat: { ...old.stat, ...stat } });
    if (znode !== undefined && kind === 'set')
      edit(path, znode, { mzxid: zxid, version: znode.stat.version + 1 }, { text: String(zxid) });
    else if (znode !== undefined && kind === 'acl')
      edit(path, znode, { aversion: znode.stat.aversion + 1 }, { isClosed: !znode.isClosed });
    else if (namesIn(next, path).length === 0 && (parent !== undefined || parents.includes(path))) {
      const zxids = { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: 0n, mtime: 0n, ephemeralOwner: 0n };
      const stat = { ...zxids, version: 0, cversion: 0, aversion: 0, dataLength: 1, numChildren: 0 };
      if (!next.delete(path)) next.set(path, { stat, text: 'new', isClosed: false });
      if (parent) edit(parentPath(path), parent, { pzxid: zxid, cversion: parent.stat.cversion + 1 });
    }
    this.states.push((this.state = next));
  }

  /** Replies arrive after a random number of turns, so that they overtake each other. */
  private async request(): Promise<State> {
    this.requests += 1;
    if (this.random.chance(this.changesPerRequest)) this.change();
    const { state } = this;
    for (let turns = this.random.int(0, 8); turns > 0; turns -= 1) await Promise.resolve();
    return state;
  }

  private async *walk(roots: readonly string[], { data = false }) {
    for (const path of roots) {
      const znode = (await this.request()).get(path);
      if (znode === undefined) continue;
      const readable = !data || !znode.isClosed;
      if (!readable) this.refused.add(path);
      const value = data && readable ? Buffer.from(znode.text) : null;
      yield [{ path, place: { path, parent: null }, stat: znode.stat, readable, acl: null, data: value }];
    }
  }

  private async children(path: string): Promise<string[] | null> {
    const state = await this.request();
    if (state.get(path)?.isClosed !== true) return state.has(path) ? namesIn(state, path) : null;
    this.refused.add(path);
    throw new KeeperError('NOAUTH', { path });
  }

  open(kept: KeptZnodes): TreeSource {
    this.states = [this.state];
    this.requests = 0;
    this.refused.clear();
    return kept.over({
      tree: {
        origin: { source: 'members', zxid: null },
        walk: (roots, options) => this.walk(roots, options),
        children: (path) => this.children(path),
        close() {},
      },
      version: this.versions.at({ source: 'member', low: this.zxid, high: this.zxid }),
      session: '1',
      readTogether: async (known) => {
        if (!this.hasMultiRead) return new Map();
        const state = await this.request();
        const open = [...known.keys()].filter((path) => state.get(path)?.isClosed !== true);
        return new Map(open.map((path) => [path, state.get(path)?.stat ?? null]));
      },
      onRefused: (path) => this.refused.add(path),
    });
  }
}

/** Each answer must have been true at some time since the pass began. */
async function pass(member: ModelMember, kept: KeptZnodes, groups: readonly Read[][]): Promise<void> {
  kept.beginPass('round');
  const tree = member.open(kept);
  const check = async (read: Read): Promise<void> => {
    const answer = await answerOf(tree, read);
    if (!member.states.some((state) => isDeepStrictEqual(answerIn(state, read), answer)))
      expect(answer, `${read.want} of ${read.path}`).toEqual(answerIn(member.state, read));
    if (answer === 'NOAUTH') expect(member.refused).toContain(read.path);
  };
  for (const group of groups) await Promise.all(group.map(check));
  kept.sweep();
}

const oneByOne = reads.map((read) => [read]);

test('a kept znode never hides a change from before the pass, and an unchanged tree needs no read', async () => {
  for (let seed = 1; seed <= 12; seed += 1) {
    const random = new Random(seed);
    const member = new ModelMember(random, seed % 2 === 0);
    const kept = new KeptZnodes();
    for (let round = 0; round < 25; round += 1) {
      for (let count = random.pick([0, 0, 1, 5]); count > 0; count -= 1) member.change();
      if (random.chance(0.5)) member.probe();
      member.changesPerRequest = random.pick([0, 0.3]);
      const wanted = random.shuffled(reads).slice(random.int(0, 9));
      await pass(member, kept, [wanted.slice(0, 1), wanted.slice(1, 9), wanted.slice(9)]);
    }
    member.changesPerRequest = 0;
    await pass(member, kept, oneByOne);
    member.probe();
    await pass(member, kept, oneByOne);
    expect(member.requests, `seed ${seed}`).toBe(0);
  }
});

test.each([
  { hasMultiRead: true, requests: 1 + 2 },
  { hasMultiRead: false, requests: paths.length + 2 },
])('after one change, a pass sends $requests requests (multiRead: $hasMultiRead)', async (row) => {
  const member = new ModelMember(new Random(1), row.hasMultiRead);
  const kept = new KeptZnodes();
  for (const path of paths) member.change(path);
  await pass(member, kept, oneByOne);
  member.change('/b/x', 'set');
  await pass(member, kept, oneByOne);
  expect(member.requests).toBe(row.requests);
});

test('the version stays only while all members show no transaction but probes', () => {
  const versions = new TreeVersions((from, to) => from >= 10n && to <= 12n);
  const positions = [
    ['a', 9n, 10n], // A member lags behind a write.
    ['a', 9n, 10n],
    ['a', 10n, 10n],
    ['a', 10n, 11n],
    ['a', 12n, 12n],
    ['a', 11n, 12n], // It never goes back in one history.
    ['b', 12n, 12n],
    ['b', 12n, 13n],
  ] as const;
  expect(positions.map(([source, low, high]) => versions.at({ source, low, high }))).toEqual([
    1, 2, 3, 3, 3, 4, 5, 6,
  ]);
  expect([versions.at(null), versions.at(null)]).toEqual([7, 8]);
});
