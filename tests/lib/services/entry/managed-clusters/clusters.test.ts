import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { POST as runJob, GET as getJob } from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import { POST as planJob } from '@/app/api/clusters/[cluster]/jobs/route';
import { clustersMax } from '@/lib/api/clusters';
import { parseConfigFile } from '@/lib/config/file';
import { probeModeOf } from '@/lib/config/probe-mode';
import { resolveConfig } from '@/lib/config/resolve';
import { isSameSetting } from '@/lib/config/same-setting';
import { storedClusterIds, storedClustersFile } from '@/lib/config/stored-clusters';
import { captureData } from '@/lib/launch/archive/capture';
import { openAcl } from '@/lib/protocol/data';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { clusterRestarts } from '@/lib/services/ensemble/restarts/runs';
import { callRoute, cluster } from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { planWith } from '../../../../support/restart-plans';
import { removeDir, tempDir } from '../../../../support/temp';
import { caPem, clientKey, clientPem, memberKey, otherCaPem } from '../../../../support/tls-certificates';
import { auditLines, codeOf, form, inUse, listed, listen, readAgain, reload, startConsole } from './scene';

let dir: string;
let server: InProcessServer;
let connect: string;
beforeAll(async () => {
  dir = await tempDir('managed');
  server = await startInProcess(dir, { forceSync: 'no' });
  connect = `127.0.0.1:${server.port}`;
});
afterAll(async () => {
  await server?.close();
  await removeDir(dir);
});

const password = 'correct-horse';
const whole = () => ({
  id: 'shop',
  label: 'Shop: "EU"',
  connect: `${connect}/shop`,
  color: 'pink' as const,
  production: true,
  labels: { team: 'no', tier: '1' },
  tls: { ca: caPem, cert: clientPem, key: clientKey },
  auth: [{ scheme: 'digest', secret: `app:${password}` }],
  sasl: { username: 'bob', secret: `${password}-sasl` },
  adminServer: 'https://{host}:8443/commands',
  memberCriticalAfterSeconds: 0,
  history: { recorder: false, days: 7, bytes: 2 ** 30, restore: { hours: 2, bytes: 2 ** 30 } },
  latencyProbe: false,
  writeProbe: true,
});
const withoutSecrets = () => ({
  ...whole(),
  tls: { ca: caPem, cert: clientPem },
  auth: [{ scheme: 'digest' }],
  sasl: { username: 'bob' },
});

function resolveText(text: string, dataDir: string, env: Record<string, string> = {}) {
  const files: Record<string, string> = {
    'shop-ca.pem': caPem,
    'shop-cert.pem': clientPem,
    'shop-key.pem': clientKey,
  };
  return resolveConfig({
    options: { data: dataDir },
    env,
    file: { name: 'zoodeck.yaml', content: parseConfigFile('zoodeck.yaml', text) },
    readText: (name) => files[name]!,
    absolutePath: (name) => name,
    storedIds: storedClusterIds,
  }).settings;
}

test('adds, edits and removes a cluster, keeps its session on edit, and audits each step', async () => {
  await startConsole();
  const added = await form.add({ label: 'Café Orders', connect: `zk://${connect}` });
  expect(added.body).toMatchObject({ id: 'cafe-orders', connect, source: 'form', inactive: null });
  expect((await form.add({ label: 'Café Orders', connect })).body.id).toBe('cafe-orders-2');
  expect(codeOf(await form.add({ id: 'cafe-orders', connect }))).toBe('CLUSTER_EXISTS');
  const client = clusterSession(inUse('cafe-orders')!).use();
  await client.exists('/');
  expect(codeOf(await form.edit('cafe-orders', { connect, labels: { team: 'a' } }))).toBe('OK');
  expect(inUse('cafe-orders')!.labels).toEqual({ team: 'a' });
  expect(client.status.state).toBe('connected');
  expect(codeOf(await form.edit('cafe-orders', { id: 'other', connect }))).toBe('BAD_REQUEST');
  expect(codeOf(await form.remove('cafe-orders'))).toBe('OK');
  expect([inUse('cafe-orders'), client.status.state]).toEqual([undefined, 'closed']);
  expect(codeOf(await form.remove('cafe-orders'))).toBe('UNKNOWN_CLUSTER');
  expect(auditLines().map(({ act, result }) => `${act} ${result}`)).toEqual([
    'clusterAdd done',
    'clusterAdd done',
    'clusterAdd failed',
    'clusterEdit done',
    'clusterEdit refused',
    'clusterRemove done',
    'clusterRemove failed',
  ]);
  expect(auditLines()[3]).toMatchObject({
    cluster: 'cafe-orders',
    details: { changed: ['label', 'labels'] },
  });
});

test('an entry from before the probes gets their defaults, and an edit switches them at once', async () => {
  const { dataDir } = await startConsole();
  await form.add({ id: 'old', connect });
  const entry = {
    id: 'old',
    connect,
    labels: {},
    production: false,
    readOnly: false,
    requireReason: false,
    auth: [],
  };
  const clusters = [{ entry, secretNames: [], secrets: null }];
  writeFileSync(storedClustersFile(dataDir), JSON.stringify({ version: 1, clusters, removedIds: [] }));
  await readAgain();
  // Running work holds on to this object.
  const settings = inUse('old')!;
  const modes = [probeModeOf(settings)];
  for (const change of [{}, { readOnly: true }, { latencyProbe: false }]) {
    await form.edit('old', { connect, writeProbe: true, ...change });
    modes.push(probeModeOf(settings));
  }
  expect(modes).toEqual(['reads', 'writes', 'reads', 'off']);
});

test('secrets are stored encrypted, survive a restart and a backup, and appear in no response or file', async () => {
  const { dataDir } = await startConsole();
  const replies = [await form.add(whole()), await form.edit('shop', withoutSecrets()), await form.list()];
  expect(replies.map(codeOf)).toEqual(['OK', 'OK', 'OK']);
  const before = { ...inUse('shop')! };
  await readAgain();
  expect(isSameSetting(inUse('shop'), before)).toBe(true);
  expect(before.credentials[0]!.secret.reveal()).toBe(`app:${password}`);
  expect([before.sasl!.password.reveal(), before.tls!.key!.reveal()]).toEqual([
    `${password}-sasl`,
    clientKey,
  ]);
  const folder = path.join(dataDir, 'console');
  const texts = readdirSync(folder).map((name) => readFileSync(path.join(folder, name), 'latin1'));
  const all = JSON.stringify([replies, auditLines()]) + texts.join();
  for (const secret of [
    password,
    clientKey.split('\n')[1]!,
    Buffer.from(`app:${password}`).toString('base64'),
  ])
    expect(all).not.toContain(secret);
  Array.from(captureData({ dataDir, staging: path.join(dataDir, 'staging') }));
  for (const name of ['clusters.json', 'clusters.key'])
    for (const parent of [folder, path.join(dataDir, 'staging/console')])
      expect(statSync(path.join(parent, name)).mode & 0o777).toBe(0o600);
});

test('stored secrets are never sent to another address, neither by an edit nor by a test', async () => {
  await startConsole();
  const other = await listen();
  await form.add(whole());
  const kept = withoutSecrets();
  const hostKey = 'ssh-ed25519 AAAAC3Nz';
  for (const change of [
    { connect: `${other.address}/shop` },
    { connect: `${connect},${other.address}/shop` },
    { connect },
    { tls: undefined },
    { tls: { ...kept.tls, ca: otherCaPem } },
    { ssh: { jump: `ops@${other.address}`, secret: 'p', hostKey } },
    { auth: [{ scheme: 'other' }] },
  ])
    for (const reply of [
      await form.edit('shop', { ...kept, ...change }),
      await form.test({ ...kept, ...change }),
    ])
      expect(reply.body.error, JSON.stringify(change)).toMatchObject({
        code: 'SECRET_REQUIRED',
        details: { fields: expect.arrayContaining(['auth.0.secret']) },
      });
  expect(codeOf(await form.add({ ...kept, id: 'copy' }))).toBe('SECRET_REQUIRED');
  expect(other.sockets).toEqual([]);
  expect(codeOf(await form.edit('shop', { ...whole(), connect: other.address }))).toBe('OK');
});

test('a lost key or a tampered address disables the cluster until its secrets are entered again', async () => {
  const { dataDir } = await startConsole();
  const file = path.join(dataDir, 'console/clusters.json');
  await form.add(whole());
  await form.add({ id: 'open', connect });
  for (const damage of [
    () => writeFileSync(file, readFileSync(file, 'utf8').replace('/shop', '/other')),
    () => rmSync(path.join(dataDir, 'console/clusters.key')),
  ]) {
    damage();
    await readAgain();
    expect((await listed()).map(({ inactive }) => inactive)).toEqual(['secretsLost', null]);
    expect(inUse('shop')).toBeUndefined();
    expect(codeOf(await form.edit('shop', withoutSecrets()))).toBe('SECRET_REQUIRED');
    expect((await form.edit('shop', whole())).body.inactive).toBeNull();
  }
});

test('a failed write changes nothing, and a damaged file prevents startup', async () => {
  const { dataDir } = await startConsole();
  mkdirSync(path.join(dataDir, 'console/clusters.json.tmp'), { recursive: true });
  expect(codeOf(await form.add({ id: 'a', connect }))).toBe('NOT_KEPT');
  expect([await listed(), inUse('a')]).toEqual([[], undefined]);
  writeFileSync(path.join(dataDir, 'console/clusters.json'), '{"version":1,"clu');
  expect(() => resolveText('{}', dataDir)).toThrow(/clusters\.json: is not valid JSON/);
});

test('the form rejects commands, variables, file names and additional hosts', async () => {
  await startConsole();
  const ssh = { jump: `ops@${connect}`, secret: 'p' };
  const attempts: readonly (readonly [object, string])[] = [
    [{ auth: [{ scheme: 'digest', secretEnv: 'HOME' }] }, '"secretEnv" names a variable'],
    [{ sasl: { username: 'a', secretFile: 'a' } }, '"secretFile" names a variable or file'],
    [{ tls: { ca: 'ca.pem' } }, 'not a file name'],
    [{ tls: { cert: clientPem, key: 'key.pem' } }, 'not a file name'],
    [{ tls: { cert: clientPem, key: memberKey } }, 'belongs to another certificate'],
    [{ tls: { ca: '-----BEGIN CERTIFICATE-----' } }, 'cannot be read'],
    [{ auth: [{ scheme: 'digest', secret: password }] }, 'user:password'],
    [{ connect: `zk://app:${password}@${connect}` }, 'as credentials'],
    ...['keyFile', 'knownHosts', 'config', 'agent'].map(
      (key) => [{ ssh: { ...ssh, [key]: 'a' } }, `"${key}"`] as const,
    ),
    [{ ssh: { ...ssh, jump: '-oProxyCommand=id' } }, 'one jump host'],
    [{ ssh: { ...ssh, key: clientKey.replace(/\n.*/, '') } }, 'SSH key cannot be read'],
    ...['restart', 'kerberos', 'socks5', 'prometheus', 'backups', 'protobuf', 'checks'].map(
      (key) => [{ [key]: {} }, `"${key}" can only be set in the configuration file`] as const,
    ),
    ...[
      `http://${connect}/commands`,
      'http://{host}:80/other',
      'http://{host}:1@a/commands',
      'http://{host}.a:1/commands',
    ].map((adminServer) => [{ adminServer }, 'another scheme or port'] as const),
    [{ metricsProvider: `http://${connect}/metrics` }, 'another scheme or port'],
  ];
  for (const [keys, message] of attempts) {
    const { status, body } = await form.test({ connect, ...keys });
    expect([status, body.error!.message]).toEqual([400, expect.stringContaining(message)]);
    const added = await form.add({ connect, ...keys });
    expect(added.status).toBe(400);
    expect(JSON.stringify([body, added.body])).not.toContain(password);
  }
  expect(await listed()).toEqual([]);
});

test('clusters from the file are read-only, and the file wins an ID conflict', async () => {
  await startConsole({}, [cluster('fixed', [server.port])]);
  expect(
    [
      await form.edit('fixed', { connect }),
      await form.remove('fixed'),
      await form.add({ id: 'fixed', connect }),
    ].map(codeOf),
  ).toEqual(['CLUSTER_NOT_EDITABLE', 'CLUSTER_NOT_EDITABLE', 'CLUSTER_EXISTS']);
  await form.add(whole());
  const takeOver = () => reload({ clusters: [cluster('shop', [server.port], { chroot: '/shop' })] });
  await takeOver();
  expect(inUse('shop')).toMatchObject({ source: 'file', credentials: [], tls: null });
  expect(await listed()).toMatchObject([{ source: 'file' }, { source: 'form', inactive: 'overridden' }]);
  expect(codeOf(await form.edit('shop', whole()))).toBe('CLUSTER_NOT_EDITABLE');
  await reload({ clusters: [] });
  await expect.poll(() => inUse('shop')?.source, { timeout: 60_000 }).toBe('form');
  await takeOver();
  expect((await form.remove('shop')).body.clusters).toMatchObject([{ id: 'shop', source: 'file' }]);
});

test('the exported YAML produces the same cluster in the configuration file', async () => {
  const { dataDir } = await startConsole();
  const { yaml } = (await form.add(whole())).body;
  const env = { ZOODECK_SHOP_AUTH: `app:${password}`, ZOODECK_SHOP_SASL: `${password}-sasl` };
  const [fromFile] = resolveText(yaml!, dataDir, env).clusters;
  expect({ ...fromFile, source: 'form' }).toEqual(inUse('shop'));
  expect(isSameSetting({ ...fromFile, source: 'form' }, inUse('shop'))).toBe(true);
  const ssh = { jump: `ops@${connect}`, secret: 'p', hostKey: 'ssh-ed25519 AAAAC3Nz' };
  const jumping = (await form.add({ id: 'far', connect, ssh, tls: true })).body.yaml;
  expect(parseConfigFile('a', jumping!).clusters).toMatchObject([
    { tls: true, ssh: { keyFile: 'far-ssh-key' } },
  ]);
});

test('rules in the file may name a cluster from the form, also after it was removed', async () => {
  const { dataDir } = await startConsole();
  const text = `login: { users: true }
roles: [{ name: a, who: ['*'], on: { clusters: [shop] }, can: [read] }]
masked: [{ clusters: [shop] }]`;
  expect(() => resolveText(text, dataDir)).toThrow('names the cluster "shop"');
  await form.add({ id: 'shop', connect });
  expect(resolveText(text, dataDir).access.roles).toHaveLength(1);
  await form.remove('shop');
  expect(resolveText(text, dataDir).access.roles).toHaveLength(1);
});

test('a console has at most 2,000 clusters', async () => {
  await startConsole(
    {},
    Array.from({ length: clustersMax - 1 }, (_, at) => cluster(`c${at}`, [server.port])),
  );
  const replies = await Promise.all(['a', 'b'].map((id) => form.add({ id, connect })));
  expect(replies.map(codeOf).sort()).toEqual(['OK', 'TOO_MANY']);
});

test('a cluster cannot be removed or moved while a job or a rolling restart runs', async () => {
  await startConsole();
  let isPaused = false;
  const held: (() => void)[] = [];
  const proxy = await listen((socket) => {
    const member = socket.pipe(net.connect(server.port, '127.0.0.1').on('error', () => {}));
    member.on('data', (chunk) => (isPaused ? held.push(() => socket.write(chunk)) : socket.write(chunk)));
  });
  await form.add({ id: 'busy', connect: proxy.address, adminServer: false, metricsProvider: false });
  const attempts = async () => [await form.remove('busy'), await form.edit('busy', { connect })].map(codeOf);
  await clusterSession(inUse('busy')!).use().create('/doomed', null, openAcl, 'persistent');
  const params = {
    id: (await callRoute(planJob, 'POST', 'busy', { body: { kind: 'deleteTree', paths: ['/doomed'] } })).body
      .id,
  };
  const state = async () => (await callRoute(getJob, 'GET', 'busy', { params })).body.state;
  await expect.poll(state, { timeout: 60_000 }).toBe('planned');
  isPaused = true;
  expect((await callRoute(runJob, 'POST', 'busy', { params, body: { confirm: 'doomed' } })).body.state).toBe(
    'running',
  );
  expect(await attempts()).toEqual(['CLUSTER_BUSY', 'CLUSTER_BUSY']);
  isPaused = false;
  for (const send of held) send();
  await expect.poll(state, { timeout: 60_000 }).toBe('done');
  const restarts = clusterRestarts(inUse('busy')!);
  restarts.plans = [planWith([])];
  expect(await attempts()).toEqual(['CLUSTER_BUSY', 'CLUSTER_BUSY']);
  restarts.plans = [];
  expect(codeOf(await form.remove('busy'))).toBe('OK');
});
