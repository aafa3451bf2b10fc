import { expect, test } from 'vitest';
import { minutesAgo, onlySeen, seenIn, type Tree } from '../../support/lens-tree';
import { ddlOf, replicaOf, tableOf } from '../../support/lens-trees/clickhouse';
import { examples, exampleTree } from '../../support/lens-trees/examples';
import { patroniBase, patroniMember, solr } from '../../support/lens-trees/generated/databases';
import { held, merged, times } from '../../support/lens-trees/generated/parts';
import { bookkeeper, druid, flink } from '../../support/lens-trees/generated/pipelines';

/** Returns the subjects that need action. One that serves nobody ends with `!`. */
async function subjectsIn(tree: Tree): Promise<string[]> {
  const findings = (await onlySeen(tree)).findings.filter(({ tone }) => tone !== 'note');
  return [...new Set(findings.map(({ subject, isDown }) => `${subject?.name}${isDown === true ? '!' : ''}`))];
}

const without = (tree: Tree, pattern: RegExp): Tree =>
  Object.fromEntries(Object.entries(tree).filter(([path]) => !pattern.test(path)));

test.each(examples)('each outage of a broken $system has a subject', async ({ system }) => {
  const findings = (await seenIn(exampleTree(system, 'broken'))).flatMap((seen) => seen.findings);
  expect(findings.filter(({ tone, subject }) => tone === 'danger' && subject === undefined)).toEqual([]);
});

test('Solr: a collection is down only once no replica answers queries', async () => {
  const { tree } = solr(() => 0);
  expect(await subjectsIn(without(tree, /live_nodes\/s0/))).toEqual(['collection books', 'node s0:8983!']);
  expect(await subjectsIn({ ...without(tree, /live_nodes/), '/live_nodes': null })).toEqual([
    'collection books!',
    'node s0:8983!',
    'node s1:8983!',
    'overseer!',
  ]);
});

test('Solr: many leaderless shards of one collection hide no other collection', async () => {
  const shards = Object.fromEntries(times(9).map((index) => [`s${index}`, { replicas: {} }]));
  const states = times(30).map((index) => ({
    [`/collections/c${index}/state.json`]: { data: { [`c${index}`]: { shards } } },
  }));
  const { findings } = await onlySeen({ ...solr(() => 0).tree, ...merged(states) });
  expect(new Set(findings.map(({ subject }) => subject?.name)).size).toBe(30);
  expect(new Set(findings.map(({ affected }) => affected))).toEqual(new Set([9]));
});

test('ClickHouse: each inactive replica is a subject', async () => {
  const table = '/clickhouse/tables/01/hits';
  const replicas = times(9).map((index) => replicaOf(table, `r${index}`, { isAway: index > 0 }));
  expect(await subjectsIn(tableOf(table, replicas))).toEqual(
    times(8).map((index) => `replica r${index + 1}!`),
  );
});

test('ClickHouse: a host is one subject for all queries that wait for it', async () => {
  const queries = times(30).map((index) =>
    ddlOf(
      '/clickhouse/task_queue/ddl',
      index,
      `DROP TABLE t${index} ON CLUSTER c`,
      { 'a:9000': 'silent', 'b:9000': index < 29 ? 'done' : 'silent' },
      minutesAgo(60 - index),
    ),
  );
  expect((await onlySeen(merged(queries))).findings).toMatchObject([
    {
      is: {
        en: 'ClickHouse host a:9000 did not answer DROP TABLE t0 ON CLUSTER. 29 later queries are waiting',
      },
      since: minutesAgo(60),
    },
    { subject: { name: 'host b:9000' }, affected: 1, since: minutesAgo(31) },
  ]);
});

test('Patroni: a member that left stays a subject when the last one stops', async () => {
  const failsafe = { '/service/shop/failsafe': { data: { db0: 'http://db0', db1: 'http://db1' } } };
  const base = { ...patroniBase({ failsafe_mode: true }), ...failsafe, '/service/shop/members': null };
  const leading = { ...patroniMember(0, { role: 'primary' }), '/service/shop/leader': held('db0') };
  expect(await subjectsIn({ ...base, ...leading })).toEqual(['member db1!']);
  expect(await subjectsIn(base)).toEqual(['shop!', 'member db0!', 'member db1!']);
  // The last leader must start first.
  expect((await onlySeen(base)).findings.slice(1).map(({ command }) => command)).toEqual([null, null]);
});

test('BookKeeper: each lost or read-only bookie is a subject', async () => {
  const { tree } = bookkeeper((count) => count - 1);
  const readOnly = merged(
    [2, 3].map((index) => ({ [`/ledgers/available/readonly/bk${index}:3181`]: held(null) })),
  );
  expect(await subjectsIn({ ...without(tree, /available\/bk[0-3]/), ...readOnly })).toEqual([
    'bookie bk0:3181!',
    'bookie bk1:3181!',
    'bookie bk2:3181',
    'bookie bk3:3181',
  ]);
});

test('NiFi: the roles stay the subjects when ZooKeeper deletes their empty elections', async () => {
  const roles = ['Cluster Coordinator', 'Primary Node'];
  const empty = merged(roles.map((role) => ({ [`/nifi/leaders/${role}`]: null })));
  expect(await subjectsIn(empty)).toEqual(roles.map((role) => `${role}!`));
  expect(await subjectsIn(exampleTree('nifi', 'broken'))).toEqual(roles);
});

test('Druid: each role without a server is a subject', async () => {
  const empty = { '/druid/internal-discovery/BROKER': null, '/druid/internal-discovery/ROUTER': null };
  expect(await subjectsIn({ ...druid(() => 0).tree, ...empty })).toEqual(['role BROKER!', 'role ROUTER!']);
});

test('Flink: each job without an address is a subject', async () => {
  const { tree } = flink((count) => count - 1);
  expect(await subjectsIn(without(tree, /job-[01]+\/connection_info/))).toEqual(
    ['0', '1'].map((digit) => `job ${digit.repeat(32)}`),
  );
});
