import { randomBytes } from 'node:crypto';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import pMap from 'p-map';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as file from '@/app/api/clusters/[cluster]/backups/[id]/files/[name]/route';
import * as one from '@/app/api/clusters/[cluster]/backups/[id]/route';
import * as running from '@/app/api/clusters/[cluster]/backups/[id]/run/route';
import * as all from '@/app/api/clusters/[cluster]/backups/route';
import type { BackupSchedule, BackupsResponse } from '@/lib/api/backups';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import type { ConsoleSettings } from '@/lib/config/settings';
import { backupFileName } from '@/lib/data/backup/folder';
import { openAcl } from '@/lib/protocol/data';
import { dropSurplusObjects } from '@/lib/services/bulk/backups/retention';
import { requireBucketFolder } from '@/lib/services/bulk/backups/s3/bucket-folder';
import { schedulesOf } from '@/lib/services/bulk/backups/schedules';
import { backupProblems } from '@/lib/services/bulk/backups/views';
import { ModelTree } from '../lib/data/backup/model-tree';
import { Random } from '../sim/random';
import { destinationWith } from '../support/backup-destination';
import { compare, listed, tree } from '../support/comparisons';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { plan, run } from '../support/import-jobs';
import { startInProcess, type InProcessServer } from '../support/in-process';
import { asUser, rulesWith } from '../support/people';
import { startRelay, type Relay } from '../support/relay';
import { s3Keys, startSeaweedFs, type S3Server } from '../support/seaweedfs';
import { removeDir, tempDir } from '../support/temp';
import { caPem } from '../support/tls-certificates';
import { until } from '../support/wait';

/** Backups in a real S3 server. Each test continues with the bucket and the console that the previous one left. */
let dir: string;
let server: InProcessServer;
let client: ZooKeeperClient;
let s3: S3Server;
let relay: Relay;
let host: ServicesHost;
/** Called when a connection has sent a megabyte. That connection then stops forwarding data. */
let onUploading: (() => void) | null = null;

const nightly = { name: 'nightly', paths: ['/app'], when: 'manually', timeZone: 'UTC', keep: 2 };
const prefix = 'zk/c/';

const change = (more: Partial<ConsoleSettings>) =>
  setConfiguredSettings({ ...consoleHost().settings, ...more });
const configure = (entry: object = {}, keys = s3Keys.admin) =>
  change({
    backupDestinations: [
      destinationWith({ endpoint: `http://127.0.0.1:${relay.port}`, prefix: 'zk', ...entry }, keys),
    ],
  });

async function startConsole(): Promise<void> {
  host = startServices([
    { ...cluster('c', [server.port]), backups: [{ ...nightly, destination: 'offsite' }] },
  ]);
  await configure();
}

beforeAll(async () => {
  dir = await tempDir('s3-backups');
  [server, s3] = await Promise.all([startInProcess(dir), startSeaweedFs()]);
  relay = await startRelay(s3.port, (socket, open) => {
    const target = open();
    let sent = 0;
    target.pipe(socket);
    socket.on('data', (chunk) => {
      if (onUploading === null && sent !== Infinity) return void target.write(chunk);
      if ((sent += chunk.length) < 1_000_000) return void target.write(chunk);
      if (sent !== Infinity) onUploading?.();
      sent = Infinity;
    });
  });
  client = connectTo(server.port);
  await client.create('/app', null, openAcl, 'persistent');
  await client.create('/app/settings', Buffer.from('timeout=30'), openAcl, 'persistent');
  await startConsole();
});
afterAll(async () => {
  client?.close();
  await host?.stop();
  await Promise.all([relay?.stop(), s3?.stop(), server?.close()]);
  await removeDir(dir);
});

const list = async (headers = {}) =>
  (await callRoute(all.GET, 'GET', 'c', { headers })).body as BackupsResponse;
const idle = (name = 'nightly'): Promise<BackupSchedule> =>
  until(`${name} is idle`, async () => {
    const found = (await list()).schedules.find((each) => each.name === name)!;
    const isDue = found.nextAt !== null && found.nextAt <= Date.now();
    return found.running === null && !found.asked && !found.loading && !isDue ? found : undefined;
  });

async function start(name = 'nightly'): Promise<string> {
  const { id, last } = (await list()).schedules.find((each) => each.name === name)!;
  // File names have a resolution of one second.
  await until(
    'another second',
    () => Date.now() >= Math.ceil((last?.endedAt ?? 0) / 1_000) * 1_000 || undefined,
  );
  await callRoute(one.POST, 'POST', 'c', { params: { id }, body: {} });
  return id;
}
const backUp = (name = 'nightly') => start(name).then(() => idle(name));

const stored = async () =>
  ((await s3.bucket.listObjects('/', prefix)) ?? []).map(({ Key }) => Key.slice(prefix.length));
const namesOf = ({ files }: { files: readonly { name: string }[] }) => files.map(({ name }) => name).sort();
const onDisk = () => readdirSync(path.join(host.dataDir, 'backups', 'not-uploaded'));

function download(id: string, name: string, headers = {}): Promise<Response> {
  const request = new Request('http://127.0.0.1:3000/api', {
    headers: { host: '127.0.0.1:3000', ...headers },
  });
  return file.GET(request, { params: Promise.resolve({ cluster: 'c', id, name }) });
}

test('a schedule uploads its backups to S3, and keeps the newest ones there', async () => {
  const first = await idle();
  expect(first).toMatchObject({
    destination: 'offsite',
    folder: 's3://backups/zk/c/',
    problem: null,
    folderFault: null,
    files: [{ nodes: 2, notUploaded: false }],
  });
  await backUp();
  const third = await backUp();
  expect(third.files).toHaveLength(2);
  expect(namesOf(third)).not.toContain(first.files[0]!.name);
  expect([await stored(), onDisk()]).toEqual([namesOf(third), []]);
  const { name } = third.files[0]!;
  expect(await (await download(third.id, name)).arrayBuffer()).toEqual(
    await s3.bucket.getObjectArrayBuffer(prefix + name),
  );
});

test('a failed upload fails the backup, and the file is kept until the key is corrected', async () => {
  const before = await stored();
  await configure({}, { ...s3Keys.admin, secretAccessKey: 'outdated-secret' });
  const failed = await backUp();
  expect(failed.problem).toMatchObject({
    kind: 'failed',
    message: expect.stringContaining('check secretAccessKey'),
  });
  expect(backupProblems(consoleHost().settings.clusters[0]!)).toEqual([failed.problem]);
  expect(failed.files.map(({ notUploaded }) => notUploaded)).toEqual([true, false, false]);
  expect(JSON.stringify(await list())).not.toMatch(/outdated-secret|ADMINKEYID/);
  const kept = failed.files[0]!;
  expect([await stored(), onDisk(), kept.nodes]).toEqual([before, [kept.name], 2]);
  expect((await download(failed.id, kept.name)).status).toBe(200);

  await configure();
  expect((await list()).schedules[0]!.nextAt).toBeLessThanOrEqual(Date.now());
  const good = await backUp();
  expect(good.problem).toBeNull();
  expect(await stored()).toEqual(namesOf(good));
  expect([good.files.length, onDisk()]).toEqual([2, []]);
});

test('errors name their cause, and a private CA is trusted', async () => {
  const endpoint = `https://127.0.0.1:${s3.tlsPort}`;
  const faultWith = async (entry: object, keys = s3Keys.admin) => {
    await configure(entry, keys);
    const bucket = requireBucketFolder('c', 'offsite');
    const work = async () => {
      await bucket.list();
      await bucket.remove('missing');
    };
    return work().then(
      () => null,
      (error: Error) => error.message,
    );
  };
  expect(await faultWith({}, { ...s3Keys.admin, accessKeyId: 'NOBODY' })).toContain('check accessKeyId');
  expect(await faultWith({}, s3Keys.reader)).toContain('the key may not delete from the bucket backups');
  expect(await faultWith({ bucket: 'missing' })).toContain('the bucket missing does not exist');
  expect(await faultWith({ endpoint })).toContain('the TLS certificate of 127.0.0.1');
  expect(await faultWith({ endpoint, ca: caPem })).toBeNull();
  await configure();
});

test('a new console finds the backups in the bucket, compares and restores them, and never expires them', async () => {
  const old = await stored();
  const { id: oldId } = await idle();
  await host.stop();
  // Services that stop may open the database again. A real console's process would end with it.
  expect(await consoleHost().stopHooks.run()).toEqual([]);
  await client.setData('/app/settings', Buffer.from('timeout=broken'), -1);
  await startConsole();
  expect((await idle()).id).not.toBe(oldId);
  await backUp();
  const own = await backUp();
  const found = await until('the first lines are read', async () => {
    const [bucket] = (await list()).buckets;
    return bucket!.files.every(({ root }) => root === '/app') ? bucket : undefined;
  });
  expect([namesOf(found), own.files.length]).toEqual([old, 2]);

  const params = { id: found.id, name: found.files[0]!.name };
  const left = { kind: 'backup', cluster: 'c', schedule: found.id, file: params.name, path: '/' } as const;
  expect(await listed(await compare({ left, right: tree('c', '/app') }, {}, 'c'))).toMatchObject([
    { path: '/settings' },
  ]);
  const { body: upload } = await callRoute(file.POST, 'POST', 'c', { params, body: {} });
  const planned = await plan({
    kind: 'import',
    path: '/app',
    upload: upload.id,
    overwrite: true,
    prune: false,
  });
  expect(await run(planned)).toMatchObject({ state: 'done', restoredTo: found.files[0]!.at });
  expect(String((await client.getData('/app/settings')).value.data)).toBe('timeout=30');

  await callRoute(file.DELETE, 'DELETE', 'c', { params });
  expect(await stored()).toEqual([old[0], ...namesOf(own)]);
});

test('roles and masks apply to backups in a bucket, and a form can only choose a destination', async () => {
  const { schedules, buckets } = await list();
  const own = schedules[0]!;
  const other = buckets[0]!;
  const { access } = consoleHost().settings;
  const roles = [
    { name: 'app', who: ['user:ann'], on: { paths: ['/app/**'] }, can: ['backups', 'reveal'] },
    { name: 'operators', who: ['user:olga'], can: ['backups'] },
  ];
  await change({ access: rulesWith(roles, { masked: [{ paths: ['/app/settings'] }] }) });
  const ann = asUser('ann');
  const olga = asUser('olga');
  expect((await list(ann)).buckets).toEqual([]);
  const statuses = [];
  for (const user of [ann, olga])
    for (const { id, files } of [own, other])
      statuses.push((await download(id, files[0]!.name, user)).status);
  expect(statuses).toEqual([200, 404, 403, 403]);
  await change({ access });

  for (const more of [
    { destination: 'elsewhere' },
    { destination: 'offsite', bucket: 'other' },
    { destination: 'offsite', endpoint: `http://127.0.0.1:${s3.port}` },
    { destination: 'offsite', webIdentity: { stsEndpoint: `http://127.0.0.1:${s3.port}` } },
    { folder: own.folder },
    {},
  ])
    expect(
      (await callRoute(all.POST, 'POST', 'c', { body: { ...nightly, name: 'x', ...more } })).status,
    ).toBe(400);
});

test('retention deletes the same files as a model does, among over 1,000 unrelated objects', async () => {
  const random = new Random(50);
  await idle();
  await configure({ prefix: 'model' });
  const schedule = schedulesOf(consoleHost().settings.clusters[0]!)[0]!;
  const nameAt = (hour: number, mark: string, complete = true) =>
    backupFileName({ cluster: 'c', paths: ['/app'], mark }, Date.UTC(2020, 0, 1, hour), complete);
  const oldest = nameAt(0, schedule.id);
  // The first page of the listing ends within these keys, so its continuation token has special characters.
  const others = Array.from({ length: 1_010 }, (_, at) => `model/c/1 it's (odd)*! <&> +%é ${at}`).concat(
    [`${oldest}.bak`, `${oldest} `, `copy of ${oldest}`, `old/${oldest}`, nameAt(0, '0badc0de')].map(
      (name) => `model/c/${name}`,
    ),
    [`model/c2/${oldest}`, `model/${oldest}`, `model2/c/${oldest}`],
  );
  await pMap(others, (key) => s3.bucket.putObject(key, key.includes('odd') ? '' : 'x'), { concurrency: 8 });
  const bucket = requireBucketFolder('c', 'offsite');
  let model: { name: string; complete: boolean }[] = [];
  const tree = new ModelTree();
  /** The last backup before the tree is replaced, and the last complete one. */
  let beforeLoss: unknown[] = [];
  for (let round = 0, hour = 1; round < 6; round += 1) {
    if (round === 2) {
      beforeLoss = [model[0], model.find((each) => each.complete)];
      tree.reset();
    }
    tree.create(tree.has('/app') ? `/app/${round}` : '/app');
    for (let count = random.int(1, 4); count > 0; count -= 1) {
      const complete = random.chance(0.4);
      model.unshift({ name: nameAt((hour += 1), schedule.id, complete), complete });
      await s3.bucket.putObject(`model/c/${model[0]!.name}`, (await tree.backup()).toString());
    }
    const keep = random.int(1, 3);
    model = model.filter(
      (one, index, files) =>
        index < keep || beforeLoss.includes(one) || index === files.findIndex((each) => each.complete),
    );
    await dropSurplusObjects({ ...schedule, settings: { ...schedule.settings, keep } }, bucket);
    const left = (await s3.bucket.listObjects('/', 'model/c/2020-'))!.map(({ Key }) =>
      Key.slice('model/c/'.length),
    );
    expect(left.filter((name) => !name.includes('T000000Z')).sort()).toEqual(namesOf({ files: model }));
  }
  expect(await pMap(others.slice(-20), (key) => s3.bucket.objectExists(key))).not.toContain(false);
  await configure();
});

test('a large backup uses multipart upload; a stalled upload blocks nothing and can be aborted', async () => {
  await client.create('/large', null, openAcl, 'persistent');
  for (let index = 0; index < 9; index += 1)
    await client.create(`/large/${index}`, randomBytes(1_000_000), openAcl, 'persistent');
  const stalled = new Promise<void>((resolve) => (onUploading = resolve));
  const add = (body: object) => callRoute(all.POST, 'POST', 'c', { body: { ...nightly, ...body } });
  await configure({ timeoutSeconds: 3_600 });
  await add({ name: 'large', paths: ['/large'], destination: 'offsite', keep: 1 });
  const { id } = (await list()).schedules.find(({ name }) => name === 'large')!;
  if ((await list()).schedules.find(({ name }) => name === 'large')!.running === null) await start('large');
  await stalled;
  await add({ name: 'local', folder: (await list()).folders[0] });
  expect((await backUp('local')).last).toMatchObject({ fault: null });
  const uploads = async () => JSON.stringify(await s3.bucket.listMultipartUploads());
  expect(await uploads()).toContain('_large_');

  await callRoute(running.DELETE, 'DELETE', 'c', { params: { id } });
  expect(await idle('large')).toMatchObject({ problem: { kind: 'failed' }, files: [{ notUploaded: true }] });
  expect(`${await uploads()}${(await stored()).join()}`).not.toContain('_large_');

  onUploading = null;
  const { files, problem } = await backUp('large');
  expect([problem, files]).toMatchObject([null, [{ notUploaded: false }]]);
  expect(await s3.bucket.getEtag(prefix + files[0]!.name)).toMatch(/-2$/);
});

test('if the server is killed during an upload, the backup fails and its file can still be restored', async () => {
  const { files: before } = await idle('large');
  onUploading = () => void s3.child.kill();
  const { id, files, problem } = await backUp('large');
  expect(problem!.message).toMatch(/^Destination offsite: .*(was lost|is unreachable|reported an error)/);
  expect(files).toMatchObject([{ notUploaded: true }, ...before]);
  const restore = (name: string) => callRoute(file.POST, 'POST', 'c', { params: { id, name }, body: {} });
  expect((await restore(files[0]!.name)).body).toMatchObject({ root: '/large', bytes: files[0]!.bytes });
  await s3.child.exited;
  expect((await restore(files[1]!.name)).body.error!.code).toBe('STORAGE_FAILED');
});
