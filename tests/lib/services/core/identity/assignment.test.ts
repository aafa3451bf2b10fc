import { expect, test } from 'vitest';
import { pathPattern } from '@/lib/access/path-pattern';
import { appliesToZnode, type RuleScope } from '@/lib/access/roles';
import { openAccess } from '@/lib/config/resolve-access';
import { assign, type Findings } from '@/lib/services/core/assignment/assignment';
import type { Ensemble, Entry } from '@/lib/services/core/assignment/ensemble';
import type { Evidence } from '@/lib/services/core/assignment/evidence';
import { withInheritedRules } from '@/lib/services/core/assignment/inherited-rules';
import type { Random } from '../../../../sim/random';
import { forSeeds } from '../../health/diagnosis/readings-model';
import { World, type ModelEnsemble } from './world';

/** Random edits of the configuration, checked against the truth about each address. */

const ids = ['masked', 'b', 'c', 'd'];
const rules: RuleScope[] = [{ clusters: ['masked'], paths: [pathPattern('/app/secret')] }];

class Console {
  readonly world: World;
  entries: Entry[] = [];
  ensembles: readonly Ensemble[] = [];
  /** By journal key: the ensemble whose rows are stored there. */
  private readonly owners = new Map<string, ModelEnsemble>();
  /** The absolute paths that the rule has masked. */
  private readonly secrets: { ensemble: ModelEnsemble; path: string }[] = [];
  readonly counts = { followed: 0, asked: 0, inherited: 0 };

  constructor(
    private readonly random: Random,
    private readonly seed: string,
  ) {
    this.world = new World(random);
  }

  private truthOf({ members }: Pick<Entry, 'members'>): ModelEnsemble {
    return this.world.at(members[0]!);
  }

  private recordOf(id: string): Ensemble {
    return this.ensembles.find(({ key }) => key === id)!;
  }

  private visit(entries: readonly Entry[]): Map<string, Evidence> {
    const up = entries.filter((entry) => this.truthOf(entry).isUp);
    return new Map(
      up.map((entry) => [entry.id, this.truthOf(entry).evidenceAt(entry.members[0]!, this.random)]),
    );
  }

  private apply(findings: Findings): void {
    const { ensembles, merges } = assign(this.ensembles, {
      ...findings,
      entries: this.entries,
      rules,
      mayMerge: () => true,
    });
    this.ensembles = ensembles;
    for (const { from, into } of merges) {
      const owner = this.owners.get(from.journalKey);
      const home = ensembles.find(({ identity }) => identity === into)!;
      this.owners.delete(from.journalKey);
      if (owner !== undefined) this.store(home, owner);
    }
    for (const id of findings.evidence?.keys() ?? []) {
      const record = this.recordOf(id);
      this.store(record, this.truthOf(record));
      if (id === 'masked')
        this.secrets.push({ ensemble: this.truthOf(record), path: `${record.chroot}/app/secret` });
    }
    for (const field of ['key', 'journalKey'] as const)
      if (new Set(ensembles.map((one) => one[field])).size < ensembles.length)
        expect.fail(`${this.seed}: a ${field} is used twice`);
    this.checkMasks();
  }

  private store({ journalKey }: Ensemble, ensemble: ModelEnsemble): void {
    const owner = this.owners.get(journalKey) ?? ensemble;
    if (owner !== ensemble) expect.fail(`${this.seed}: ${ensemble.name} got the rows of ${owner.name}`);
    this.owners.set(journalKey, ensemble);
  }

  private checkMasks(): void {
    const { masked } = withInheritedRules(
      { ...openAccess, masked: rules },
      this.ensembles,
      new Set(this.entries.map(({ id }) => id)),
    );
    for (const entry of this.entries)
      for (const { ensemble, path } of this.secrets) {
        if (ensemble !== this.truthOf(entry) || !path.startsWith(`${entry.chroot}/`)) continue;
        if (!masked.some((rule) => appliesToZnode(rule, entry.id, path.slice(entry.chroot.length))))
          expect.fail(`${this.seed}: ${entry.id} shows ${path} of ${ensemble.name}`);
        if (entry.id !== 'masked') this.counts.inherited += 1;
      }
  }

  /** While the console is stopped, it cannot ask the old address once more. */
  configure(entries: Entry[], isStopped: boolean): void {
    const leaving = this.entries.filter((one) => !entries.includes(one));
    const arriving = entries.filter((one) => !this.entries.includes(one));
    const parting = this.visit(isStopped ? [] : leaving);
    const before = new Map(leaving.map(({ id }) => [id, this.recordOf(id)]));
    this.entries = entries;
    // Unchanged entries are not always asked again.
    const asked = entries.filter((one) => arriving.includes(one) || this.random.chance(0.6));
    const evidence = this.visit(asked);
    const laterZxids = new Map([...this.visit(asked)].map(([id, { zxid }]) => [id, zxid]));
    this.apply({ parting, evidence, laterZxids });
    for (const entry of entries) {
      const old = before.get(entry.id);
      const now = this.recordOf(entry.id);
      if (
        old === undefined ||
        old.chroot !== entry.chroot ||
        this.owners.get(old.journalKey) !== this.truthOf(entry)
      )
        continue;
      // The ensemble may also have rows from an earlier time at this very address.
      if (now.identity === old.identity || this.wasKnown.has(now.identity)) this.counts.followed += 1;
      else if (now.doubts.includes(old.identity)) this.counts.asked += 1;
      else if (
        this.owners.get(now.journalKey) !== this.truthOf(entry) ||
        now.family !== this.ensembles.find(({ identity }) => identity === old.identity)?.family
      )
        expect.fail(`${this.seed}: ${entry.id} lost its rows without a question`);
    }
    for (const { identity } of this.ensembles) this.wasKnown.add(identity);
  }

  private readonly wasKnown = new Set<string>();

  answerTruthfully(): void {
    for (const { id } of this.entries)
      for (const identity of this.recordOf(id).doubts) {
        const other = this.ensembles.find((one) => one.identity === identity);
        if (other === undefined || !this.recordOf(id).doubts.includes(identity)) continue;
        this.apply({
          answer: { id, identity, isSame: this.truthOf(other) === this.truthOf(this.recordOf(id)) },
        });
      }
  }

  edit(): void {
    const { random, world, entries } = this;
    const free = ids.filter((id) => entries.every((one) => one.id !== id));
    const chosen = entries.length === 0 ? undefined : random.pick(entries);
    const others = entries.filter((one) => one !== chosen);
    const at = (ensemble: ModelEnsemble): string[] => [world.addressOf(ensemble)];
    const anywhere = at(random.pick(world.ensembles));
    const edits: Entry[][] = [entries];
    if (free.length > 0)
      edits.push([
        ...entries,
        {
          id: random.pick(free),
          members: anywhere,
          chroot: random.pick(['', '', '/app']),
          route: '',
          isLocal: false,
        },
      ]);
    if (chosen !== undefined) {
      edits.push(
        others,
        [...others, { ...chosen, members: at(this.truthOf(chosen)) }],
        [...others, { ...chosen, members: anywhere }],
      );
      if (free.length > 0)
        edits.push([
          ...others,
          {
            ...chosen,
            id: random.pick(free),
            members: random.pick([chosen.members, at(this.truthOf(chosen))]),
          },
        ]);
    }
    this.configure(random.pick(edits), random.chance(0.4));
  }
}

test('no ensemble gets another one’s rows, none loses its own without a question, and no entry bypasses a mask', () => {
  const totals = { followed: 0, asked: 0, inherited: 0 };
  forSeeds(Number(process.env['IDENTITY_SEEDS'] ?? 100), (random, seed) => {
    const console = new Console(random, seed);
    for (let step = 0; step < 30; step += 1) {
      for (let count = random.int(0, 4); count > 0; count -= 1) console.world.age();
      console.edit();
      if (random.chance(0.5)) console.answerTruthfully();
    }
    for (const name of ['followed', 'asked', 'inherited'] as const) totals[name] += console.counts[name];
  });
  expect(totals.followed).toBeGreaterThan(3 * totals.asked);
  expect(Math.min(totals.asked, totals.inherited)).toBeGreaterThan(10);
});

test.each([
  [
    'one at a time',
    [
      [1, 2, 3],
      [2, 3, 4],
      [3, 4, 5],
      [4, 5, 6],
    ],
    false,
  ],
  [
    'all between two readings',
    [
      [1, 2, 3],
      [4, 5, 6],
    ],
    true,
  ],
])('an ensemble whose members were replaced %s keeps its rows and masks, or asks', (_, steps, asks) => {
  const readingOf = (hosts: number[], step: number): Evidence => ({
    zxid: (BigInt(step + 1) << 32n) + 9n,
    sessions: hosts.map((host) => (BigInt(host) << 56n) | (BigInt(1_700_000_000 + step) << 16n)),
    peers: hosts.map((host) => `zk${host}:2888`),
    endpoints: hosts.map((host) => `10.0.0.${host}:2181`),
    landmarks: [{ path: '/app', czxid: (1n << 32n) + 2n, ctime: 1n }],
    completeTo: (1n << 32n) + 9n,
  });
  let ensembles: readonly Ensemble[] = [];
  const apply = (hosts: number[], findings: Findings): Ensemble => {
    const members = hosts.map((host) => `zk${host}:2181`);
    const entries = [{ id: 'masked', members, chroot: '', route: '', isLocal: false }];
    ({ ensembles } = assign(ensembles, { ...findings, entries, rules, mayMerge: () => true }));
    return ensembles.find(({ key }) => key === 'masked')!;
  };
  const records = steps.map((hosts, step) =>
    apply(hosts, { evidence: new Map([['masked', readingOf(hosts, step)]]) }),
  );
  const { identity, journalKey } = records[0]!;
  const last = records.at(-1)!;
  // A copy that was restored on new machines would report the same.
  expect([last.journalKey === journalKey, last.doubts]).toEqual(asks ? [false, [identity]] : [true, []]);
  if (asks) apply(steps.at(-1)!, { answer: { id: 'masked', identity, isSame: true } });
  const members = ['zk4:2181', 'zk5:2181', 'zk6:2181'];
  expect(ensembles).toMatchObject([
    { identity, journalKey, key: 'masked', names: ['masked'], members, doubts: [] },
  ]);
});

test('an inherited rule covers exactly the znodes of the original, whatever the chroots', () => {
  forSeeds(300, (random, seed) => {
    const pathOf = (names: readonly string[], most: number): string =>
      Array.from({ length: random.int(0, most) }, () => `/${random.pick(names)}`).join('');
    const from = pathOf(['a', 'ab'], 2);
    const to = pathOf(['a', 'ab'], 2);
    const pattern = `${pathOf(['a', 'ab', '*'], 3)}${random.pick(['', '/**'])}` || '/';
    const rule = { clusters: ['first'], paths: random.chance(0.15) ? null : [pathPattern(pattern)] };
    const entries = [from, to].map((chroot, at) => ({
      id: ['first', 'second'][at]!,
      chroot,
      members: ['zk:2181'],
      route: '',
      isLocal: true,
    }));
    const { ensembles } = assign([], { entries, rules: [rule], mayMerge: () => true });
    const { approval } = withInheritedRules(
      { ...openAccess, approval: [rule] },
      ensembles,
      new Set(['first', 'second']),
    );
    for (let count = 0; count < 10; count += 1) {
      const path = pathOf(['a', 'ab'], 4);
      const isBelow = `${to}${path}/`.startsWith(`${from}/`);
      const expected = isBelow && appliesToZnode(rule, 'first', `${to}${path}`.slice(from.length) || '/');
      expect(
        approval.some((one) => appliesToZnode(one, 'second', path || '/')),
        `${seed}: ${to} ${path}`,
      ).toBe(expected);
    }
  });
});

test('another server on the ports of the stopped bundled ensemble does not get its records', () => {
  const bundled: Entry = { id: 'local', members: ['bundled'], chroot: '', route: '', isLocal: true };
  const own: Entry = { ...bundled, id: 'own', members: ['127.0.0.1:2181'], isLocal: false };
  const empty = (zxid: bigint, peer: string): Evidence => ({
    zxid,
    completeTo: zxid,
    sessions: [],
    landmarks: [],
    peers: [peer],
    endpoints: ['127.0.0.1:2181'],
  });
  const step = (known: readonly Ensemble[], entry: Entry, now: Evidence) =>
    assign(known, {
      entries: [entry],
      evidence: new Map([[entry.id, now]]),
      rules: null,
      mayMerge: () => true,
    }).ensembles;
  for (const [first, second] of [
    [bundled, own],
    [own, bundled],
  ] as const) {
    const before = step([], first, empty(0x1_0000_0002n, '127.0.0.1:2188'));
    const after = step(before, second, empty(0x2_0000_0009n, '127.0.0.1:2888'));
    expect(after.map(({ key, journalKey, doubts }) => [key, journalKey, doubts])).toEqual([
      [first.id, first.id, []],
      [second.id, second.id, []],
    ]);
  }
});
