import { expect, test } from 'vitest';
import { ddlOf, logEntry, mutation, replicaOf, tableOf } from '../../support/lens-trees/clickhouse';
import {
  factsOf,
  findingOf,
  minutesAgo,
  onlySeen,
  seenIn,
  sentences,
  TreeLook,
} from '../../support/lens-tree';

const root = '/clickhouse/tables/01/hits';

test('shows the name of a healthy table and reports no findings', async () => {
  const seen = await onlySeen(tableOf(root, [replicaOf(root, 'r1'), replicaOf(root, 'r2')]));
  expect(seen).toMatchObject({ system: 'clickhouse', root, title: 'default.hits', findings: [] });
  expect(factsOf(seen)).toMatchObject({ table: 'default.hits', replicas: '2 of 2', log: '3' });
  expect(seen.names?.get(root)).toBe('default.hits');
});

test('reports an inactive replica, its missing log entries and the command to drop it', async () => {
  const away = replicaOf(root, 'r2', { isAway: true, pointer: 1 });
  const seen = await onlySeen(tableOf(root, [replicaOf(root, 'r1'), away]));
  expect(sentences(seen)).toEqual([
    'default.hits: the replica r2 on ch-r2:9000 is not active and lacks 2 log entries',
  ]);
  expect(seen.findings[0]).toMatchObject({
    tone: 'warn',
    command: { line: `SYSTEM DROP REPLICA 'r2' FROM ZKPATH '${root}'` },
  });
  const warning = seen.warnings.find(({ at }) => at === `${root}/replicas/r2/**`);
  expect(warning?.command?.line).toBe(`SYSTEM DROP REPLICA 'r2' FROM ZKPATH '${root}'`);
});

test('reports a table without an active replica at danger level', async () => {
  const seen = await onlySeen(tableOf(root, [replicaOf(root, 'r1', { isAway: true })]));
  expect(seen.findings[0]).toMatchObject({ tone: 'danger' });
});

test('reports lag, long queues and parts that cannot be fetched', async () => {
  const log = { [`${root}/log`]: { cversion: 400, more: 200 } };
  const full = Object.fromEntries(
    Array.from({ length: 25 }, (_, index) => [`queue-00000000${index + 10}`, logEntry('merge\na\ninto\nb')]),
  );
  const stuck = { 'queue-0000000007': { data: logEntry('get\nall_7_7_0'), at: minutesAgo(30) } };
  const seen = await onlySeen(
    tableOf(
      root,
      [
        replicaOf(root, 'r1', { pointer: 301 }),
        replicaOf(root, 'r2', { pointer: 250, queue: full }),
        replicaOf(root, 'r3', { pointer: 301, queue: stuck }),
      ],
      log,
    ),
  );
  // 203 children after 400 creates and deletes: the next entry has the number 301.
  expect(sentences(seen)).toEqual([
    'default.hits: the replica r2 is 50 log entries behind',
    'default.hits: 25 tasks are queued on the replica r2',
    'default.hits: the replica r3 cannot fetch the part all_7_7_0',
  ]);
  expect(findingOf(seen, 'fetch r3')?.since).toBe(minutesAgo(30));
});

test('reports a mutation pending for over ten minutes and the replicas that it waits for', async () => {
  const mutations = {
    [`${root}/mutations/0000000001`]: { data: mutation('DELETE WHERE n = 1'), at: minutesAgo(50) },
    [`${root}/mutations/0000000002`]: { data: mutation('DELETE WHERE n = 2'), at: minutesAgo(20) },
    [`${root}/mutations/0000000003`]: { data: mutation('DELETE WHERE n = 3'), at: minutesAgo(2) },
  };
  const seen = await onlySeen(
    tableOf(
      root,
      [
        replicaOf(root, 'r1', { mutationPointer: '0000000003' }),
        replicaOf(root, 'r2', { mutationPointer: '0000000001' }),
      ],
      mutations,
    ),
  );
  expect(sentences(seen)).toEqual([
    'default.hits: the mutation 0000000002 (DELETE WHERE n = 2) waits for r2',
  ]);
  expect(seen.findings[0]).toMatchObject({
    since: minutesAgo(20),
    command: {
      line: "KILL MUTATION WHERE database = 'default' AND table = 'hits' AND mutation_id = '0000000002'",
    },
  });
});

test('takes the start time of a mutation in a copied tree from its value', async () => {
  const old = mutation('DELETE WHERE n = 1').replace('2026-01-15 11', '2025-12-01 11');
  const copied = { [`${root}/mutations/0000000001`]: { data: old, at: minutesAgo(1) } };
  const seen = await onlySeen(tableOf(root, [replicaOf(root, 'r1')], copied));
  expect(seen.findings[0]?.since).toBe(Date.UTC(2025, 11, 1, 11));
});

test('reports lost replicas and znodes left by dropped tables', async () => {
  const lost = await onlySeen(
    tableOf(root, [replicaOf(root, 'r1', { isLost: true }), replicaOf(root, 'r2')]),
  );
  expect(findingOf(lost, 'lost r1')?.command?.line).toBe('SYSTEM RESTART REPLICA default.hits');
  const orphan = await onlySeen(tableOf(root, [], { [`${root}/blocks`]: { more: 90_000 } }));
  expect(sentences(orphan)).toEqual([
    `No replica uses ${root} any more, and at least 90,009 znodes are left there`,
  ]);
  const dropped = await onlySeen(tableOf(root, [], { [`${root}/dropped`]: null }));
  expect(sentences(dropped)[0]).toMatch(/^An interrupted DROP TABLE left at least/);
});

test('reports znodes left by dropped partitions', async () => {
  const days = Array.from({ length: 150 }, (_, index) => [`${root}/block_numbers/${20250101 + index}`, null]);
  const kept = { [`${root}/replicas/r1/parts/20250101_0_3_1`]: null, [`${root}/block_numbers/all`]: null };
  const seen = await onlySeen(
    tableOf(root, [replicaOf(root, 'r1')], { ...Object.fromEntries(days), ...kept }),
  );
  expect(sentences(seen)).toEqual(['default.hits: 149 dropped partitions left znodes in block_numbers']);
});

test('names hosts that did not answer an ON CLUSTER query, and shows only the query’s start', async () => {
  const queue = '/clickhouse/task_queue/ddl';
  const seen = await onlySeen({
    ...ddlOf(queue, 0, 'CREATE TABLE a ON CLUSTER c', { '10.0.0.1:9000': 'done' }, minutesAgo(60)),
    ...ddlOf(
      queue,
      1,
      "CREATE USER ann ON CLUSTER c IDENTIFIED BY \\'quincunx\\'",
      { '10.0.0.1:9000': 'done', '10.0.0.2:9000': 'silent', 'ch3:9000': 'works' },
      minutesAgo(30),
    ),
    ...ddlOf(queue, 2, 'DROP TABLE b ON CLUSTER c', { 'ch3:9000': 'silent' }, minutesAgo(1)),
  });
  expect(sentences(seen)).toEqual([
    'ClickHouse host 10.0.0.2:9000 did not answer CREATE USER ann ON CLUSTER',
    'ClickHouse host ch3:9000 is still running CREATE USER ann ON CLUSTER',
  ]);
  expect(factsOf(seen)).toEqual({ queries: '3', waiting: '2' });
  expect(JSON.stringify(seen)).not.toContain('quincunx');
});

test('reads the end of a queue that is too long to be listed', async () => {
  const queue = '/clickhouse/task_queue/ddl';
  const look = new TreeLook({
    ...ddlOf(queue, 4999, 'DROP TABLE b ON CLUSTER c', { 'ch3:9000': 'silent' }, minutesAgo(30)),
    [queue]: { more: 1_999, cversion: 8_000 },
  });
  const seen = await onlySeen(look);
  expect(sentences(seen)).toEqual([
    'ClickHouse host ch3:9000 did not answer DROP TABLE b ON CLUSTER',
    `The console reached its size limit, and did not read ${queue}`,
  ]);
});

test('never lists the znodes of parts and blocks', async () => {
  const many = { [`${root}/blocks`]: { more: 500_000 }, [`${root}/replicas/r1/parts`]: { more: 300_000 } };
  const look = new TreeLook(tableOf(root, [replicaOf(root, 'r1')], many));
  await onlySeen(look);
  expect(look.asked.size).toBeLessThan(60);
});

test('tolerates truncated, oversized and binary values', async () => {
  const bad = {
    [`${root}/replicas/r1/host`]: new Uint8Array([0xff, 0, 0x80]),
    [`${root}/replicas/r1/log_pointer`]: 'x'.repeat(900_000),
    [`${root}/mutations/0000000001`]: 'format ver',
  };
  const seen = await onlySeen(tableOf(root, [replicaOf(root, 'r1')], bad));
  expect(seen.title).toBe(root);
});

test('does not detect a table from child names alone', async () => {
  expect(await seenIn({ '/app/metadata': '{}', '/app/log/a': null, '/app/replicas/b': null })).toEqual([]);
});

test('escapes quotes in names within commands', async () => {
  const odd = `${root}/replicas/it's/host`;
  const seen = await onlySeen(
    tableOf(root, [replicaOf(root, 'r1'), { [odd]: 'host: h\ndatabase: d\ntable: `t`\n' }]),
  );
  expect(findingOf(seen, "away it's")?.command?.line).toBe(
    `SYSTEM DROP REPLICA 'it\\'s' FROM ZKPATH '${root}'`,
  );
});
