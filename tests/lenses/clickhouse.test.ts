import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { startChild, type Child } from '../support/child';
import { connectTo } from '../support/connect';
import { startInProcess, type InProcessServer } from '../support/in-process';
import { factsOf, findingOf, seenIn, sentences, TreeLook } from '../support/lens-tree';
import { recordTree } from '../support/lens-trees/recorded';
import { plantedTree } from '../support/planted-tree';
import { freePort } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Debian's ClickHouse (18.16) creates its own znodes on our server. The two replicas are two tables in one process. */

const program = '/usr/sbin/clickhouse-server';
const root = '/clickhouse/tables/01/hits';
let dir: string;
let server: InProcessServer;
let client: ZooKeeperClient;
let clickhouse: Child;
let url: string;

const configOf = (
  http: number,
  tcp: number,
  interserver: number,
  keeper: number,
): string => `<?xml version="1.0"?>
<yandex>
  <logger><level>warning</level><console>1</console></logger>
  <listen_host>127.0.0.1</listen_host>
  <http_port>${http}</http_port><tcp_port>${tcp}</tcp_port>
  <interserver_http_port>${interserver}</interserver_http_port><interserver_http_host>127.0.0.1</interserver_http_host>
  <path>${dir}/data/</path><tmp_path>${dir}/tmp/</tmp_path>
  <users_config>users.xml</users_config><default_profile>default</default_profile><default_database>default</default_database>
  <mark_cache_size>5368709</mark_cache_size>
  <zookeeper><node><host>127.0.0.1</host><port>${keeper}</port></node></zookeeper>
  <remote_servers><main><shard>
    <replica><host>127.0.0.1</host><port>${tcp}</port></replica>
    <replica><host>127.0.0.2</host><port>${tcp}</port></replica>
  </shard></main></remote_servers>
  <distributed_ddl><path>/clickhouse/task_queue/ddl</path></distributed_ddl>
</yandex>`;
const users = `<?xml version="1.0"?>
<yandex><profiles><default><distributed_ddl_task_timeout>1</distributed_ddl_task_timeout></default></profiles><quotas><default/></quotas>
<users><default><password></password><networks><ip>127.0.0.1</ip></networks><profile>default</profile><quota>default</quota></default></users></yandex>`;

async function sql(query: string): Promise<string> {
  const response = await fetch(url, { method: 'POST', body: query });
  const text = await response.text();
  if (!response.ok) throw new Error(text.slice(0, 500));
  return text;
}

/** Returns the lens's view of the current tree, with the clock advanced by `minutes`. */
async function seenAfter(minutes: number) {
  const look = new TreeLook(await plantedTree(client), Date.now() + minutes * 60_000);
  const seen = await seenIn(look);
  return (at: string) => seen.find((one) => one.root === at)!;
}

beforeAll(async () => {
  dir = await tempDir('clickhouse');
  server = await startInProcess(path.join(dir, 'zookeeper'));
  client = connectTo(server.port);
  const http = await freePort();
  const tcp = await freePort();
  const interserver = await freePort();
  url = `http://127.0.0.1:${http}/`;
  await mkdir(`${dir}/tmp`);
  await writeFile(`${dir}/config.xml`, configOf(http, tcp, interserver, server.port));
  await writeFile(`${dir}/users.xml`, users);
  clickhouse = startChild(program, [`--config-file=${dir}/config.xml`], { cwd: dir });
  await until('ClickHouse answers', async () => (await sql('SELECT 1')) || undefined);
  for (const replica of ['r1', 'r2'])
    await sql(
      `CREATE TABLE ${replica} (d Date, n UInt64) ENGINE = ReplicatedMergeTree('${root}', '${replica}') PARTITION BY toYYYYMM(d) ORDER BY n`,
    );
});
afterAll(async () => {
  await clickhouse?.stop();
  await client?.close();
  await server?.close();
  if (dir !== undefined) await removeDir(dir);
});

test('a healthy table has no finding', async () => {
  await sql("INSERT INTO r1 VALUES ('2026-01-01', 1)");
  await until(
    'r2 has the row',
    async () => (await sql('SELECT count() FROM r2')).trim() === '1' || undefined,
  );
  const seen = (await seenAfter(0))(root);
  expect(seen.title).toMatch(/^default\.r[12]$/);
  expect(sentences(seen)).toEqual([]);
  expect(factsOf(seen)).toMatchObject({ replicas: '2 of 2', queue: '0' });
  recordTree('clickhouse', 'healthy', await plantedTree(client));
});

test('reports a stopped replica and a mutation that waits for it', async () => {
  await sql('DETACH TABLE r2');
  await sql('ALTER TABLE r1 DELETE WHERE n = 1');
  for (let n = 2; n < 16; n += 1) await sql(`INSERT INTO r1 VALUES ('2026-01-01', ${n})`);
  const seen = await until('r1 finished its part', async () => {
    const now = (await seenAfter(11))(root);
    return /waits for r2$/.test(sentences(now).at(-1) ?? '') ? now : undefined;
  });
  expect(findingOf(seen, 'away r2')?.is.en).toMatch(
    /the replica r2 on .* is not active and lacks 1\d log entries$/,
  );
  expect(findingOf(seen, 'away r2')?.since).toBeGreaterThan(Date.now() - 120_000);
  expect(findingOf(seen, 'mutation 0000000000')?.is.en).toContain('DELETE WHERE n = 1');
  recordTree('clickhouse', 'broken', await plantedTree(client));
  await sql('ATTACH TABLE r2');
  await until('r2 catches up', async () => sentences((await seenAfter(11))(root)).length === 0 || undefined);
});

test('reports the host that does not answer an ON CLUSTER query', async () => {
  await sql('CREATE DATABASE shop ON CLUSTER main').catch(() => undefined);
  const queue = '/clickhouse/task_queue/ddl';
  const seen = await until('one host answered', async () => {
    const now = (await seenAfter(11))(queue);
    return now?.findings.length === 1 ? now : undefined;
  });
  expect(sentences(seen)[0]).toMatch(
    /^ClickHouse host 127\.0\.0\.2:\d+ did not answer CREATE DATABASE shop ON CLUSTER$/,
  );
});

test('reports nothing for a dropped table', async () => {
  await sql('DROP TABLE r1');
  await sql('DROP TABLE r2');
  expect((await seenAfter(0))(root)).toBeUndefined();
});
