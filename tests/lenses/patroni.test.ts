import { chmod, chown, mkdir, writeFile } from 'node:fs/promises';
import { readdirSync, statSync } from 'node:fs';
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { startChild, type Child } from '../support/child';
import { connectTo } from '../support/connect';
import { startInProcess, type InProcessServer } from '../support/in-process';
import { factsOf, onlySeen, sentences, TreeLook } from '../support/lens-tree';
import { recordTree } from '../support/lens-trees/recorded';
import { plantedTree } from '../support/planted-tree';
import { freePort } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Debian's Patroni with PostgreSQL: a primary and a replica elect a leader on our server, and one is killed. */

const releases = '/usr/lib/postgresql';
const binaries = `${releases}/${readdirSync(releases).at(-1)}/bin`;
const names = ['pg1', 'pg2'] as const;
let dir: string;
let server: InProcessServer;
let client: ZooKeeperClient;
const running = new Map<string, Child>();

const configOf = (name: string, postgres: number, api: number): string => `
scope: batman
namespace: /service/
name: ${name}
zookeeper: { hosts: ['127.0.0.1:${server.port}'] }
restapi: { listen: '127.0.0.1:${api}', connect_address: '127.0.0.1:${api}' }
bootstrap:
  dcs: { ttl: 20, loop_wait: 1, retry_timeout: 3, maximum_lag_on_failover: 1048576 }
  initdb: [{ encoding: UTF8 }]
  pg_hba: ['local all all trust', 'host all all 127.0.0.1/32 trust', 'host replication all 127.0.0.1/32 trust']
postgresql:
  listen: '127.0.0.1:${postgres}'
  connect_address: '127.0.0.1:${postgres}'
  data_dir: ${dir}/${name}
  bin_dir: ${binaries}
  authentication:
    superuser: { username: postgres, password: p }
    replication: { username: replicator, password: p }
  parameters: { unix_socket_directories: '${dir}', shared_buffers: 16MB }
`;

const seenNow = async () => onlySeen(new TreeLook(await plantedTree(client), Date.now()));
const start = (name: string): void => {
  const [uid, gid] = ['-u', '-g'].map((what) =>
    Number(execFileSync('id', [what, 'postgres'], { encoding: 'utf8' })),
  );
  const options = { cwd: dir, user: { uid: uid!, gid: gid! }, env: { HOME: dir } };
  running.set(name, startChild('/usr/bin/patroni', [path.join(dir, `${name}.yml`)], options));
};

beforeAll(async () => {
  dir = await tempDir('patroni');
  server = await startInProcess(path.join(dir, 'zookeeper'), { tickTime: 500 });
  client = connectTo(server.port);
  const { uid, gid } = statSync('/var/lib/postgresql');
  await chown(dir, uid, gid);
  await chmod(dir, 0o755);
  for (const name of names) {
    await writeFile(path.join(dir, `${name}.yml`), configOf(name, await freePort(), await freePort()));
    await mkdir(path.join(dir, name), { mode: 0o700 });
    await chown(path.join(dir, name), uid, gid);
  }
  start('pg1');
  await until('pg1 leads', async () => factsOf(await seenNow())['leader'] === 'pg1' || undefined);
  start('pg2');
});
afterAll(async () => {
  for (const child of running.values()) await child.stop(20_000);
  await client?.close();
  await server?.close();
  if (dir !== undefined) await removeDir(dir);
});

test('a healthy cluster has no findings', async () => {
  const seen = await until('pg2 follows', async () => {
    const now = await seenNow();
    return factsOf(now)['members'] === '2' && now.findings.length === 0 ? now : undefined;
  });
  expect(seen).toMatchObject({ system: 'patroni', root: '/service/batman' });
  recordTree('patroni', 'healthy', await plantedTree(client));
});

test('reports that both members stopped, and raises the warning about deleting initialize', async () => {
  const before = await seenNow();
  expect(before.warnings[0]).toMatchObject({ at: '/service/batman/initialize', tone: 'warn' });
  for (const child of running.values()) await child.stop(20_000);
  const seen = await until('nobody leads', async () => {
    const now = await seenNow();
    return factsOf(now)['members'] === '0' ? now : undefined;
  });
  expect(sentences(seen)).toEqual(['No member of batman is running']);
  recordTree('patroni', 'broken', await plantedTree(client));
  expect(seen.warnings[0]).toMatchObject({ at: '/service/batman/initialize', tone: 'danger' });
});
