import { expect, test } from 'vitest';
import type { AgreementView } from '@/lib/api/members';
import { DataComparison } from '@/lib/services/ensemble/agreement/comparison';
import { compareMembers, pauseAfter } from '@/lib/services/ensemble/agreement/round';
import { Random } from '../../../../sim/random';
import { type Damage, releases, Replicas, type Setup, workloads } from './replicas';

/** Equal trees never differ, and only the damaged member is named. `AGREEMENT_SEEDS=600` runs more seeds. */
const seeds = Number(process.env['AGREEMENT_SEEDS'] ?? 24);

function setupOf(random: Random, fixed: Partial<Setup> = {}): Setup {
  return {
    workload: random.pick(workloads),
    release: random.pick(releases),
    isSrvrOnly: random.chance(0.4),
    size: random.int(3, 5),
    load: random.pick([0.02, 0.1, 0.5]),
    ...fixed,
  };
}

/** Runs rounds as often as the console ever does, and returns the view after each. */
function watch(replicas: Replicas) {
  const comparison = new DataComparison(replicas.names);
  let now = 0;
  const rounds = async (count: number): Promise<AgreementView[]> => {
    const views: AgreementView[] = [];
    for (; views.length < count; now += 3_000) {
      const serving = replicas.probe(now);
      comparison.addProbes(serving, serving.size, now);
      await compareMembers(comparison, serving, replicas.ports, now);
      views.push(comparison.view());
    }
    return views;
  };
  return { comparison, rounds };
}

test('members with equal data never differ, although their readings do', async () => {
  let misleading = 0;
  for (let seed = 1; seed <= seeds; seed += 1) {
    const random = new Random(seed);
    const setup = setupOf(random, { hasRepeater: random.chance(0.5) });
    const replicas = new Replicas(random, setup);
    const views = await watch(replicas).rounds(20);
    expect(
      views.flatMap(({ differences }) => differences),
      `seed ${seed}`,
    ).toEqual([]);
    expect(views.at(-1)!.result, `seed ${seed}`).toMatch(/^same/);
    const [one, other] = replicas.probe(0).values();
    if (setup.release !== 'mixed' && one!.znodes !== other!.znodes) misleading += 1;
  }
  expect(misleading).toBeGreaterThan(seeds / 20);
});

const damages: readonly (readonly [string, Damage, Partial<Setup>, RegExp])[] = [
  ['missing znodes', { znodes: -80, ephemerals: 0, dataBytes: -2_400 }, {}, /./],
  ['extra znodes', { znodes: 7, ephemerals: 0, dataBytes: 210 }, {}, /./],
  [
    'one missing znode',
    { znodes: -1, ephemerals: 0, dataBytes: -30 },
    { release: '3.5.10', load: 0.02 },
    /^znodes/,
  ],
  [
    'stale ephemerals',
    { znodes: 2, ephemerals: 2, dataBytes: 60 },
    { release: '3.4.10', isSrvrOnly: false, workload: 'idle' },
    /^ephemerals/,
  ],
  [
    'shorter values',
    { znodes: 0, ephemerals: 0, dataBytes: -5 },
    { release: '3.4.10', isSrvrOnly: false, load: 0.02 },
    /^dataBytes/,
  ],
  [
    'other values of the same size',
    { znodes: 0, ephemerals: 0, dataBytes: 0 },
    { release: '3.9.5', isSrvrOnly: false },
    /^digest/,
  ],
];

test.each(damages)('names the one member with %s until it is repaired', async (_, damage, fixed, by) => {
  for (let seed = 1; seed <= seeds / 6; seed += 1) {
    const random = new Random(seed);
    const replicas = new Replicas(random, setupOf(random, { load: random.pick([0.02, 0.1]), ...fixed }));
    const member = random.pick(replicas.names);
    replicas.damages.set(member, damage);
    const { rounds } = watch(replicas);
    const views = await rounds(15);
    const named = new Set(views.flatMap(({ differences }) => differences.map((one) => one.member)));
    expect([...named], `seed ${seed}`).toEqual([member]);
    expect(views.at(-1)!.differences, `seed ${seed}`).toMatchObject([{ by: expect.stringMatching(by) }]);
    replicas.damages.clear();
    expect((await rounds(6)).at(-1)!.differences, `seed ${seed}`).toEqual([]);
  }
});

test('digest mismatches name a member that does not allow the word hash, also the leader', async () => {
  for (const member of ['zk0', 'zk2']) {
    const setup = { workload: 'idle', release: '3.9.5', isSrvrOnly: false, size: 3, load: 0 } as const;
    const replicas = new Replicas(new Random(1), setup);
    replicas.ports.digests = async () => null;
    replicas.damages.set(member, { znodes: 0, ephemerals: 0, dataBytes: 0 });
    await replicas.ports.transact();
    const views = await watch(replicas).rounds(3);
    expect(views.at(-1)!.differences).toMatchObject([{ member, by: 'mismatches', isCertain: true }]);
  }
});

test('members that agree at rest are asked nothing but their digests, every five minutes', async () => {
  const setup = { workload: 'idle', release: '3.9.5', isSrvrOnly: false, size: 3, load: 0 } as const;
  const replicas = new Replicas(new Random(1), setup);
  const { comparison, rounds } = watch(replicas);
  expect(await rounds(1)).toEqual([{ result: 'sameDigests', differences: [] }]);
  expect(replicas).toMatchObject({ requests: 3, transactions: 0 });
  expect(pauseAfter(comparison, 0)).toBe(300_000);
});

test.each([
  ['logs none', new Map<string, string>()],
  ['refuses the word', null],
])('a member that %s does not agree by the digests of the others', async (_, log) => {
  const setup = { workload: 'idle', release: '3.9.5', isSrvrOnly: false, size: 3, load: 0 } as const;
  // The repeater causes a test by a transaction, which every member passes.
  const replicas = new Replicas(new Random(1), { ...setup, hasRepeater: true });
  const working = { ...replicas.ports };
  replicas.ports.digests = async (name) => (name === 'zk2' ? log : working.digests(name));
  const { rounds } = watch(replicas);
  expect((await rounds(3)).at(-1)).toEqual({ result: 'pending', differences: [], withoutDigest: ['zk2'] });
  Object.assign(replicas.ports, working);
  expect(await rounds(1)).toEqual([{ result: 'sameDigests', differences: [] }]);
});
