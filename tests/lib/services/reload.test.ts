import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as children from '@/app/api/clusters/[cluster]/children/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import { check } from '@/lib/api/checks';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { Secret } from '@/lib/config/secret';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl } from '@/lib/protocol/data';
import { digestId } from '@/lib/services/core/acls/digest';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { followConnectionSettings } from '@/lib/services/core/clusters/follow-settings';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { clusterChecks, startChecks } from '@/lib/services/health/checks/rounds';
import { connectTo } from '../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../support/console-host';
import { startGate } from '../../support/gate';
import { startInProcess, type InProcessServer } from '../../support/in-process';
import { freePorts } from '../../support/ports';
import { removeDir, tempDir } from '../../support/temp';
import * as pem from '../../support/tls-certificates';
import { until } from '../../support/wait';

/** How the services react to a changed cluster entry. Uses two of our own servers. */

let dir: string;
let host: ServicesHost;
const servers: InProcessServer[] = [];
const clients: ZooKeeperClient[] = [];
beforeAll(async () => {
  dir = await tempDir('reload');
  for (const name of ['one', 'two'])
    servers.push(await startInProcess(path.join(dir, name), { forceSync: 'no' }));
  clients.push(...servers.map(({ port }) => connectTo(port)));
  host = startServices([]);
  followConnectionSettings();
  startChecks();
});
afterAll(async () => {
  await host?.stop();
  await Promise.all(clients.map((client) => client.close()));
  await Promise.all(servers.map((server) => server.close()));
  await removeDir(dir);
});

async function configure(entry: ClusterSettings): Promise<ClusterSettings> {
  await setConfiguredSettings({ ...consoleHost().settings, clusters: [entry] });
  return consoleHost().settings.clusters[0]!;
}

test('the change history stays with its ensemble when a cluster id gets another address', async () => {
  const [one, two] = servers.map(({ port }) => cluster('moving', [port]));
  const changed = async () =>
    (await callRoute(changes.GET, 'GET', 'moving')).body.changes.map(
      (change: { path: string }) => change.path,
    );
  const create = (at: string) =>
    callRoute(node.POST, 'POST', 'moving', { body: { path: at, data: null, mode: 'persistent', acl: null } });
  await configure(one!);
  for (const at of ['/a', '/b', '/c']) await create(at);
  const old = await configure(two!);
  await create('/d');
  expect(await changed()).toEqual(['/d']);
  await configure(one!);
  expect(await changed()).toEqual(['/c', '/b', '/a']);
  // The second ensemble has a lower zxid, which must not look like a rollback.
  expect(lineageOf('moving').setBack).toBeNull();
  await expect(clusterSession(old).use().exists('/')).rejects.toMatchObject({ kind: 'closed' });
});

test('a running job never continues on another ensemble that takes over its cluster id', async () => {
  const paths = ['/bulk', ...Array.from({ length: 500 }, (_, index) => `/bulk/n${index}`)];
  for (const client of clients)
    await client.multi(
      paths.map((at) => ({ op: 'create', path: at, data: null, acl: [...openAcl], flags: 0 })),
    );
  const gate = await startGate(servers[0]!.port);
  onTestFinished(() => gate.stop());
  const first = cluster('busy', [gate.port], { sessionTimeoutMs: 40_000 });
  await configure(first);
  const body = { kind: 'deleteTree', paths: ['/bulk'] } as const;
  const params = { id: (await callRoute(jobs.POST, 'POST', 'busy', { body })).body.id };
  const read = async () => (await callRoute(job.GET, 'GET', 'busy', { params })).body;
  await expect.poll(read, { timeout: 60_000 }).toMatchObject({ state: 'planned' });
  const { reached, release } = gate.holdAt('/bulk/n');
  await callRoute(job.POST, 'POST', 'busy', { params, body: { confirm: 'bulk' } });
  await reached;

  const moved = configure(cluster('busy', [servers[1]!.port]));
  release();
  await moved;
  expect((await read()).error!.code).toBe('UNKNOWN_JOB');
  await configure(first);
  expect(await read()).toMatchObject({ state: 'interrupted', resumable: true });
  expect((await clients[1]!.exists('/bulk')).value!.numChildren).toBe(500);
});

test('new credentials replace the old ones, also for cached lists', async () => {
  const acl = [{ perms: 31, scheme: 'digest', id: digestId('ann', 'two') }];
  await clients[0]!.create('/private', null, acl, 'persistent');
  const statusWith = async (digest: string) => {
    await configure(cluster('secured', [servers[0]!.port], { digest }));
    return (await callRoute(children.GET, 'GET', 'secured', { query: { path: '/private' } })).status;
  };
  expect([await statusWith('ann:one'), await statusWith('ann:two'), await statusWith('ann:one')]).toEqual([
    403, 200, 403,
  ]);
});

test('a rotated certificate applies to new connections, and the session continues', async () => {
  writeFileSync(path.join(dir, 'member.pem'), pem.memberKey + '\n' + pem.memberPem);
  writeFileSync(path.join(dir, 'ca.pem'), pem.caPem);
  const [port] = await freePorts(1);
  const secure = await startInProcess(path.join(dir, 'secure'), {
    secureClientPort: port!,
    secureClientPortAddress: '127.0.0.1',
    'ssl.keyStore.location': path.join(dir, 'member.pem'),
    'ssl.trustStore.location': path.join(dir, 'ca.pem'),
  });
  servers.push(secure);
  const tls = { ca: pem.caPem, cert: pem.clientPem, key: new Secret(pem.clientKey), servername: null };
  const settings = await configure(cluster('tls', [port!], { tls, sessionTimeoutMs: 40_000 }));
  const client = clusterSession(settings).use();
  await client.exists('/');
  const dialer = clusterDialer(settings);

  await configure(cluster('tls', [port!], { tls: { ...tls, ca: pem.otherCaPem }, sessionTimeoutMs: 40_000 }));
  await expect(dialer.connect(settings.members[0]!, { withinMs: 60_000 })).rejects.toThrow(/certificate/i);
  expect(clusterSession(settings).use()).toBe(client);
  expect((await client.exists('/')).value).not.toBeNull();
});

test('a reload adds and removes checks, and unchanged ones keep their results', async () => {
  const withChecks = (...names: string[]) =>
    configure({
      ...cluster('checked', [servers[0]!.port]),
      checks: names.map((name) => check.parse({ name, path: `/${name}`, expect: { exists: true } })),
    });
  const checks = clusterChecks(await withChecks('gone', 'kept'));
  const since = await until('the check fails', () => checks.checks[1]!.since ?? undefined);
  await withChecks('kept', 'new');
  expect(checks.checks).toMatchObject([{ check: { name: 'kept' }, since }, { check: { name: 'new' } }]);
  await until('the new check fails', () => checks.checks[1]!.since ?? undefined);
});
