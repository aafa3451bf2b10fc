import { expect, test } from 'vitest';
import { pathPattern } from '@/lib/access/path-pattern';
import { appliesToZnode, type RuleScope } from '@/lib/access/roles';
import { openAccess } from '@/lib/config/resolve-access';
import { assign, type Findings } from '@/lib/services/core/assignment/assignment';
import type { Ensemble, Entry } from '@/lib/services/core/assignment/ensemble';
import { withInheritedRules } from '@/lib/services/core/assignment/inherited-rules';
import { Random } from '../../../../sim/random';
import { forSeeds } from '../../health/diagnosis/readings-model';
import { World, type ModelEnsemble } from './world';

/** Which entries have the mask of "prod", through upgrades and outages. Staging is a copy of its data. */

/** `IDENTITY_SEEDS=2000` runs more seeds, also in assignment.test.ts. */
const seeds = Number(process.env['IDENTITY_SEEDS'] ?? 100);
const mask: RuleScope = { clusters: ['prod'], paths: [pathPattern('/app/secret')] };

class Fleet {
  readonly world: World;
  readonly production: ModelEnsemble;
  readonly staging: ModelEnsemble;
  entries: Entry[] = [];
  records: readonly Ensemble[] = [];
  rules = [mask];

  constructor(private readonly random: Random) {
    this.world = new World(random);
    this.production = this.world.ensembles[0]!;
    for (let count = random.int(0, 4); count > 0; count -= 1) this.production.write(random);
    this.staging = this.production.copyAs('staging');
    this.world.ensembles.push(this.staging);
    // Both can then have the same epoch.
    if (random.chance(0.5)) this.production.restart();
  }

  add(id: string, ensemble: ModelEnsemble, address = this.world.addressOf(ensemble)): void {
    const chroot = id === 'prod' ? '' : this.random.pick(['', '/app']);
    this.entries.push({ id, members: [address], chroot, route: '', isLocal: false });
  }

  apply(findings: Findings = {}): void {
    const { entries, rules } = this;
    this.records = assign(this.records, { ...findings, entries, rules, mayMerge: () => true }).ensembles;
  }

  visit(...ids: string[]): void {
    const read = (id: string) => {
      const address = this.entries.find((one) => one.id === id)!.members[0]!;
      return this.world.at(address).evidenceAt(address, this.random);
    };
    const evidence = new Map(ids.map((id) => [id, read(id)]));
    this.apply({ evidence, laterZxids: new Map(ids.map((id) => [id, read(id).zxid])) });
  }

  /** Two ensembles with equal zxids can pass for one. */
  diverge(): void {
    for (let count = 0; count < 100; count += 1) this.production.write(this.random);
  }

  /** Leaves what 0.5.0 has stored. */
  upgrade(): void {
    this.records = this.records.map(({ evidence, ...one }) => ({
      ...one,
      route: null,
      family: one.identity,
      isChecked: true,
      doubts: [],
      lookalikes: [],
      distinct: [],
      evidence: evidence && {
        ...evidence,
        sessions: [],
        endpoints: [],
        landmarks: one.chroot === '' ? evidence.landmarks : [],
        completeTo: null,
      },
    }));
    this.apply();
  }

  get masked(): string[] {
    const ids = new Set(this.entries.map(({ id }) => id));
    const { masked } = withInheritedRules({ ...openAccess, masked: this.rules }, this.records, ids);
    return this.entries.flatMap(({ id, chroot }) =>
      masked.some((rule) => appliesToZnode(rule, id, '/app/secret'.slice(chroot.length))) ? id : [],
    );
  }
}

function withSecondEntries(random: Random): Fleet {
  const fleet = new Fleet(random);
  fleet.add('prod', fleet.production, 'ip.e0:2181');
  fleet.add('prod2', fleet.production, random.pick(['ip.e0:2181', 'name.e0:2181']));
  fleet.add('staging', fleet.staging);
  fleet.add('staging2', fleet.staging, fleet.entries[2]!.members[0]);
  return fleet;
}

test('after an upgrade, no order of outages gives staging the rules of production', () => {
  forSeeds(seeds, (random, seed) => {
    const fleet = withSecondEntries(random);
    const ids = fleet.entries.map(({ id }) => id);
    fleet.visit(...ids.filter(() => random.chance(0.8)));
    fleet.upgrade();
    fleet.diverge();
    for (let step = 0; step < 10; step += 1) {
      if (random.chance(0.3)) random.pick([fleet.production, fleet.staging]).restart();
      fleet.visit(...ids.filter(() => random.chance(0.3)));
      expect(fleet.masked.join(), seed).not.toContain('staging');
      fleet.diverge();
    }
    fleet.visit(...ids);
    expect(fleet.masked, seed).toEqual(['prod', 'prod2']);
  });
});

test('stored doubts end for all entries when any two of them serve side by side', () => {
  forSeeds(seeds, (random, seed) => {
    const fleet = withSecondEntries(random);
    fleet.visit('prod', 'prod2');
    fleet.visit('staging', 'staging2');
    const sides = [fleet.records.slice(0, 2), fleet.records.slice(2)];
    fleet.records = sides.flatMap((side, at) =>
      side.map((one) => ({
        ...one,
        [random.pick(['doubts', 'lookalikes'])]: [random.pick(sides[1 - at]!).identity],
      })),
    );
    fleet.apply();
    expect(fleet.masked, seed).toHaveLength(4);
    fleet.diverge();
    fleet.visit(...sides.map((side) => random.pick(side).id));
    expect(fleet.masked, seed).toEqual(['prod', 'prod2']);
  });
});

test('an entry that has never connected protects new entries, and changes nothing for earlier ones', () => {
  forSeeds(seeds, (random, seed) => {
    const fleet = new Fleet(random);
    const earlier = fleet.world.ensembles[1]!;
    if (random.chance(0.5)) fleet.rules = [];
    fleet.add('earlier', earlier, 'ip.e1:2181');
    fleet.visit('earlier');
    fleet.add('prod', fleet.production, 'blocked.e0:2281');
    if (random.chance(0.5)) fleet.apply();
    fleet.diverge();
    fleet.add('second', fleet.production);
    fleet.add('staging', fleet.staging);
    fleet.add('earlier2', earlier);
    fleet.visit('earlier', 'second', 'staging', 'earlier2');
    fleet.rules = [mask];
    fleet.visit(random.pick(['second', 'staging', 'earlier']));
    expect(fleet.masked, seed).toEqual(['prod', 'second', 'staging']);
    fleet.visit('prod', 'second', 'staging', 'earlier');
    expect(fleet.masked, seed).toEqual(['prod', 'second']);
  });
});

test.each([
  ['settles a copy that has served beside it', 1n, ['prod', 'second']],
  ['leaves an unrelated ensemble in doubt until the next comparison', 2n, ['prod', 'second', 'other']],
])('the answer that an unreached entry is a known ensemble %s', (_, ctime, masked) => {
  const fleet = new Fleet(new Random(1));
  fleet.add('prod', fleet.production, 'blocked.e0:2281');
  fleet.add('second', fleet.production);
  fleet.add('other', fleet.staging);
  const reading = (session: bigint, createdAt: bigint) => ({
    zxid: 9n,
    sessions: [session],
    peers: [],
    endpoints: [],
    landmarks: [{ path: '/app', czxid: 2n, ctime: createdAt }],
    completeTo: 9n,
  });
  const evidence = new Map([
    ['second', reading(1n << 40n, 1n)],
    ['other', reading(2n << 40n, ctime)],
  ]);
  fleet.apply({ evidence });
  expect(fleet.masked).toEqual(['prod', 'second', 'other']);
  const { identity } = fleet.records.find(({ id }) => id === 'second')!;
  fleet.apply({ answer: { id: 'prod', identity, isSame: true } });
  expect(fleet.masked).toEqual(masked);
});

test('many unreachable entries do not displace the one with the mask', () => {
  const fleet = new Fleet(new Random(1));
  for (let count = 0; count < 30; count += 1) fleet.add(`down${count}`, fleet.staging, `down${count}:2181`);
  fleet.add('prod', fleet.production, 'blocked.e0:2281');
  fleet.add('second', fleet.production);
  fleet.visit('second');
  expect(fleet.masked).toContain('second');
});

test('a copy with the member names and the epoch of the stopped original keeps its own rules', () => {
  const fleet = withSecondEntries(new Random(1));
  const readingAt = (endpoint: string) => ({
    zxid: (4n << 32n) + 9n,
    sessions: [],
    peers: ['zk-0:2888', 'zk-1:2888', 'zk-2:2888'],
    endpoints: [endpoint],
    landmarks: [{ path: '/app', czxid: 2n, ctime: 1n }],
    completeTo: null,
  });
  fleet.apply({ evidence: new Map([['prod', readingAt('10.0.0.1:2181')]]) });
  fleet.upgrade();
  fleet.apply({ evidence: new Map([['staging', readingAt('10.1.0.1:2181')]]) });
  expect(fleet.masked).not.toContain('staging');
});
