import { expect, test } from 'vitest';
import { uncheckedMs } from '@/lib/services/health/lenses/unchecked-time';
import { whySkippedIn } from '@/lib/lenses/skipped-checks';
import type { Tree } from '../../../../support/lens-tree';
import { replicaOf, mutation, tableOf } from '../../../../support/lens-trees/clickhouse';
import { solr } from '../../../../support/lens-trees/generated/databases';
import { merged, persistent, times } from '../../../../support/lens-trees/generated/parts';
import { pulsar } from '../../../../support/lens-trees/generated/pipelines';
import { kafkaOf, topicOf } from '../../../../support/lens-trees/kafka';
import { Rounds } from './rounds';
import { without, worsenings } from './worsenings';

/** Returns the reasons why the problems are unchecked, by target. It is null for one that was just checked. */
async function reasonsIn(rounds: Rounds, tree: Tree): Promise<Record<string, string | null>> {
  const problems = await rounds.settle(tree);
  return Object.fromEntries(problems.map(({ target, unchecked }) => [target, unchecked?.why.en ?? null]));
}

test.each(worsenings)('$name: the problem stays until a reading shows its end', async (one) => {
  const { healthy, bad, worse, target, why } = one;
  const rounds = new Rounds();
  expect(await reasonsIn(rounds, healthy)).toEqual({});
  const before = (await rounds.settle(bad)).find((problem) => problem.target === target)!;
  expect(before.unchecked).toBeUndefined();
  expect((await reasonsIn(rounds, worse))[target]).toContain(why);
  // After a restart, only the target is known.
  const subject = target.startsWith('/') ? undefined : target.replace(/ \(\/.*/, '');
  expect(whySkippedIn(rounds.roots[0]!.report!.skipped)(subject)?.en).toContain(why);
  const again = (await rounds.read(bad)).find((problem) => problem.target === target)!;
  expect([again.since, again.unchecked]).toEqual([before.since, undefined]);
  await rounds.settle(worse);
  expect(await reasonsIn(rounds, healthy)).toEqual({});
});

test.each(worsenings)(
  '$name: the graver state alone does not open it',
  async ({ healthy, worse, target }) => {
    const rounds = new Rounds();
    await rounds.settle(healthy);
    expect(Object.keys(await reasonsIn(rounds, worse))).not.toContain(target);
  },
);

test.each(worsenings.filter(({ removed }) => removed !== undefined))(
  '$name: it ends when its subject is deleted',
  async ({ bad, worse, removed, target }) => {
    const rounds = new Rounds();
    await rounds.settle(bad);
    await rounds.settle(worse);
    expect(Object.keys(await reasonsIn(rounds, removed!))).not.toContain(target);
  },
);

test('a Patroni member or a Solr node is gone only if it is not registered', async () => {
  const isGone = async (tree: Tree, subject: string) => {
    const rounds = new Rounds();
    await rounds.settle(tree);
    return rounds.roots[0]!.report!.isGone!(subject);
  };
  const { healthy, removed } = worsenings.find(({ name }) => name === 'Patroni timeline')!;
  expect([await isGone(healthy, 'member db1'), await isGone(removed!, 'member db1')]).toEqual([false, true]);
  const { tree } = solr(() => 0);
  const dead = { ...without(tree, /live_nodes\/s0/), '/live_nodes': null };
  expect([await isGone(tree, 'node s0:8983'), await isGone(dead, 'node s0:8983')]).toEqual([false, true]);
  expect(await isGone(dead, 'collection books')).toBe(false);
});

test('a problem stays unchecked for a day at most', async () => {
  const { bad, worse, target } = worsenings[0]!;
  const rounds = new Rounds();
  await rounds.settle(bad);
  await rounds.settle(worse);
  rounds.now += uncheckedMs;
  expect(Object.keys(await reasonsIn(rounds, worse))).not.toContain(target);
});

/** Expects that each problem of the first tree is open in every reading of the others. */
async function expectNoEnd(targets: readonly string[], bad: Tree, ...worse: Tree[]): Promise<void> {
  const rounds = new Rounds();
  const open = Object.fromEntries(targets.map((target) => [target, null]));
  expect(await reasonsIn(rounds, bad)).toEqual(open);
  for (const tree of worse.flatMap((one) => [one, one]))
    expect((await rounds.read(tree)).map(({ target }) => target)).toEqual(
      expect.arrayContaining([...targets]),
    );
}

test('Kafka: a broker and a topic keep their problems when all brokers go', async () => {
  const config = { 'min.insync.replicas': '2' };
  const orders = topicOf('orders', { partitions: [[1, 2]], states: { 0: { leader: 1, isr: [1] } }, config });
  const bad = kafkaOf([1, 2], [orders]);
  await expectNoEnd(['topic orders', 'broker 2'], bad, without(bad, /ids\/|controller$/));
});

test('Solr: a collection and a node keep their problems when all nodes go', async () => {
  const bad = { ...without(solr(() => 0).tree, /live_nodes\/s0/), '/live_nodes': null };
  await expectNoEnd(['collection books', 'node s0:8983'], bad, without(bad, /live_nodes\//));
});

test('ClickHouse: a stuck queue and a mutation keep their problems when the replicas go', async () => {
  const root = '/clickhouse/tables/01/hits';
  const queue = merged(times(30).map((index) => ({ [`${root}/replicas/b/queue/queue-${index}`]: null })));
  const stuck = { [`${root}/mutations/0000000000`]: { data: mutation('DELETE WHERE 1'), at: 0 } };
  const bad = tableOf(root, [replicaOf(root, 'a'), replicaOf(root, 'b'), queue], stuck);
  const targets = ['replica b', 'mutations'].map((name) => `${name} (${root})`);
  await expectNoEnd(targets, bad, without(bad, /b\/is_active/), without(bad, /is_active/));
});

test('Pulsar: a stuck election keeps its problem when the brokers and their containers go', async () => {
  const { tree } = pulsar(() => 0);
  const bad = { ...tree, ...persistent(tree, '/loadbalance/leader') };
  await expectNoEnd(
    ['brokers'],
    bad,
    without(bad, /loadbalance\/leader/),
    without(bad, /loadbalance|namespace/),
  );
});
