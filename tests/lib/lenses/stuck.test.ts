import { describe, expect, test } from 'vitest';
import { curator } from '@/lib/lenses/curator';
import type { Memory } from '@/lib/lenses/lens';
import { readReport } from '@/lib/lenses/read-report';
import { Reading } from '@/lib/lenses/reading';
import {
  factsOf,
  findingOf,
  minutesAgo,
  onlySeen,
  sentences,
  TreeLook,
  type Tree,
} from '../../support/lens-tree';
import { replicaOf, tableOf } from '../../support/lens-trees/clickhouse';
import { exampleTree } from '../../support/lens-trees/examples';
import { patroniBase, patroniMember, solr } from '../../support/lens-trees/generated/databases';
import { changed } from '../../support/lens-trees/generated/parts';
import { dubboPath, instanceOf } from '../../support/lens-trees/generated/services';
import { kafkaOf, topicOf } from '../../support/lens-trees/kafka';

/** States in which a command cannot work, each paired with a similar state in which it can. */

const commandsIn = async (tree: Tree): Promise<string> =>
  (await onlySeen(tree)).findings.map(({ command }) => command?.line ?? '').join('\n');

const table = '/clickhouse/tables/01/hits';
const offline = (brokers: number[], replicas: number[], leader: number, isr: number[]): Tree =>
  kafkaOf(brokers, [topicOf('orders', { partitions: [replicas], states: { 0: { leader, isr } } })]);
const patroni = (...members: object[]): Tree =>
  Object.assign(patroniBase(), ...members.map((one, index) => patroniMember(index, one))) as Tree;
const empty = { state: 'stopped', role: 'uninitialized', xlog_location: undefined };
const behind = { xlog_location: 50_000_000 };
const lost = { isAway: true, isLost: true };
const bookkeeper = exampleTree('bookkeeper', 'broken');
const hbase = changed(exampleTree('hbase', 'healthy'), {
  '/hbase/rs/localhost,16020,1798178483280': undefined,
  '/hbase/rs/localhost,16020,1798178999999': { owner: 1n },
});

test.each<[string, string, Tree, Tree]>([
  [
    '--election-type unclean',
    'there is no other replica',
    offline([2], [1, 2], -1, [1]),
    offline([2], [1], -1, [1]),
  ],
  [
    '--election-type unclean',
    'there is no controller',
    offline([2], [1, 2], -1, [1]),
    changed(offline([2], [1, 2], -1, [1]), { '/controller': undefined }),
  ],
  [
    '--election-type preferred',
    'the preferred broker is gone',
    offline([1, 2], [1, 2], -1, [1]),
    offline([2], [1, 2], 1, [1, 2]),
  ],
  [
    'kafka-server-start',
    'the broker may have a new id',
    offline([2], [1, 2], -1, [1]),
    offline([1002], [1001], -1, [1001]),
  ],
  [
    'DROP REPLICA',
    'all replicas are lost',
    tableOf(table, [replicaOf(table, 'a', lost), replicaOf(table, 'b')]),
    tableOf(table, [replicaOf(table, 'a', lost), replicaOf(table, 'b', lost)]),
  ],
  [
    'RESTART REPLICA',
    'the source is not active',
    tableOf(table, [replicaOf(table, 'a', lost), replicaOf(table, 'b')]),
    tableOf(table, [replicaOf(table, 'a', lost), replicaOf(table, 'b', { isAway: true })]),
  ],
  ['patronictl failover', 'no member has data', patroni({}, empty), patroni(empty, empty)],
  ['patronictl failover', 'no member may lead', patroni({}), patroni({ tags: { nofailover: true } })],
  ['patronictl restart', 'the member has no data', patroni({}, { state: 'stopped' }), patroni({}, empty)],
  [
    'patronictl remove',
    'a member is restoring a backup',
    patroni(empty),
    patroni({ ...empty, state: 'creating replica' }),
  ],
  [
    'patronictl reinit',
    'there is no leader',
    { ...patroni({ role: 'primary' }, behind), '/service/shop/leader': { data: 'db0', owner: 1n } },
    patroni({}, behind),
  ],
  [
    'decommissionbookie',
    'autorecovery is disabled',
    bookkeeper,
    { ...bookkeeper, '/ledgers/underreplication/disable': null },
  ],
  ['assigns 1588230740', 'there is no master', hbase, changed(hbase, { '/hbase/master': undefined })],
])('%s is not offered if %s', async (command, _, works, fails) => {
  expect(await commandsIn(works)).toContain(command);
  expect(await commandsIn(fails)).not.toContain(command);
});

test('omits the sentence that introduces a command when the command is omitted', async () => {
  const { next } = findingOf(await onlySeen(offline([2], [1], -1, [1])), 'offline orders')!;
  expect(next.en).toMatch(/newest data\. No registered broker has a replica\.$/);
  expect(next.zh).toMatch(/已注册的 Broker 上都没有此分区的副本。$/);
});

test('ClickHouse: reports for each replica that all are lost', async () => {
  const seen = await onlySeen(tableOf(table, [replicaOf(table, 'a', lost), replicaOf(table, 'b', lost)]));
  expect(sentences(seen)).toEqual([
    'default.hits: all replicas are marked as lost, including a',
    'default.hits: all replicas are marked as lost, including b',
  ]);
});

test('Patroni: without a leader, the lagging replicas are named as the reason', async () => {
  const seen = await onlySeen(patroni(behind, behind));
  expect(findingOf(seen, 'leader')?.next.en).toContain('db0 and db1 are too far behind');
  expect(findingOf(seen, 'lag db1')?.is.en).toContain('38.1 MiB behind');
  expect(findingOf(await onlySeen(patroni({}, behind)), 'leader')?.next.en).not.toContain('behind');
});

test('Dubbo: the advice mentions expiry only for an ephemeral entry', async () => {
  const at = (timestamp: number) =>
    dubboPath('provider', 'shop.Stock', '10.0.0.1:20880', `timestamp=${timestamp}`);
  const adviceFor = async (old: Tree[string]) =>
    (await onlySeen({ [at(1)]: old, [at(2)]: { owner: 2n } })).findings.map(({ next, path }) => [
      next.en,
      path,
    ]);
  expect(await adviceFor({ owner: 1n })).toEqual([[expect.stringContaining('expires'), at(1)]]);
  expect(await adviceFor(null)).toEqual([[expect.stringContaining('Delete its older znode'), at(1)]]);
});

test('Dubbo: assumes that an application-level instance may serve the requested version', async () => {
  const tree = {
    [dubboPath('provider', 'shop.Stock', '10.0.0.1:20880', 'version=1')]: { owner: 1n },
    [dubboPath('consumer', 'shop.Stock', '10.0.0.9', 'version=2')]: { owner: 1n },
    '/dubbo/mapping/shop.Stock': 'stock',
    '/services/stock/10.0.0.1:20880': { owner: 1n },
  };
  expect(factsOf(await onlySeen(tree))['unserved']).toBe('1');
  expect((await onlySeen({ ...tree, '/services/stock/10.0.0.2:20880': { owner: 1n } })).findings).toEqual([]);
});

test('Solr: the findings add up to the count of shards without a leader', async () => {
  const shards = Object.fromEntries(Array.from({ length: 9 }, (_, index) => [`s${index}`, { replicas: {} }]));
  const seen = await onlySeen({
    ...solr(() => 0).tree,
    '/collections/books/state.json': { data: { books: { shards } } },
  });
  expect(factsOf(seen)['leaderless']).toBe('9');
  expect(sentences(seen).slice(5)).toEqual([
    'Collection books has no leader for s5: it has no replica (and 3 more like it)',
  ]);
});

describe('a service whose znode disappears', () => {
  const billing = instanceOf('billing', 'a');
  const search = instanceOf('search', 'b');

  /** Returns the sentences of the last round. Each round has a tree and its time in minutes. */
  async function after(...rounds: (readonly [Tree, number])[]): Promise<string[] | null> {
    let memory: Memory | undefined;
    let last: string[] | null = null;
    for (const [tree, minutes] of [[{ ...billing, ...search }, 0] as const, ...rounds]) {
      const reading = new Reading(new TreeLook(tree, minutesAgo(-minutes)));
      const report = await readReport(curator, reading, '/services', { wasSeen: minutes > 0, memory });
      memory = report?.memory;
      last = report && sentences(report);
    }
    return last;
  }

  test('is reported until it returns, or for a day', async () => {
    expect(await after([search, 1], [search, 1_400])).toEqual([
      'billing has no registered instance. Clients cannot find it',
    ]);
    expect(await after([search, 1], [{ ...billing, ...search }, 2])).toEqual([]);
    expect(await after([search, 1], [search, 1_500])).toEqual([]);
  });

  test('is reported if the root disappears too', async () => {
    expect(await after([{}, 1])).toEqual([
      'billing has no registered instance. Clients cannot find it',
      'search has no registered instance. Clients cannot find it',
    ]);
  });

  test('is forgotten if someone deleted a znode that had stayed empty', async () => {
    const emptied = { ...search, '/services/billing': { cversion: 2 } };
    expect(await after([emptied, 1], [search, 2])).toHaveLength(1);
    expect(await after([emptied, 10], [search, 11])).toEqual([]);
  });
});
