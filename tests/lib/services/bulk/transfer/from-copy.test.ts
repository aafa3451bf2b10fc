import { randomFillSync } from 'node:crypto';
import type { Server } from 'node:net';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import * as runRoute from '@/app/api/clusters/[cluster]/backups/[id]/run/route';
import * as scheduleRoute from '@/app/api/clusters/[cluster]/backups/[id]/route';
import * as backupsRoute from '@/app/api/clusters/[cluster]/backups/route';
import * as exportRoute from '@/app/api/clusters/[cluster]/export/route';
import * as one from '@/app/api/clusters/[cluster]/exports/[id]/route';
import * as exportsRoute from '@/app/api/clusters/[cluster]/exports/route';
import type { BackupSchedule } from '@/lib/api/backups';
import type { ExportView } from '@/lib/api/transfer';
import { checkBackup } from '@/lib/data/backup/make';
import { openBackup } from '@/lib/data/backup/read';
import { openAcl } from '@/lib/protocol/data';
import { defaultBackupFolder } from '@/lib/services/bulk/backups/schedules';
import { copyProviders } from '@/lib/services/core/trees/source';
import { serveTreeCopy } from '@/server/net/copy-server';
import { compare, linesOf, listed, tree } from '../../../../support/comparisons';
import { callRoute, cluster } from '../../../../support/console-host';
import { exported, upload } from '../../../../support/import-jobs';
import { serviceScene } from '../../../../support/service-scene';
import { removeDir, tempDir } from '../../../../support/temp';
import { installTestClock } from '../../../../support/test-clock.ts';
import { until } from '../../../../support/wait';

/**
 * Exports, backups and comparisons of the cluster `c`, whose tree is served like a recorder's copy. The cluster `plain`
 * has no copy.
 */

const clock = installTestClock();
const scene = serviceScene('from-copy', (port) => [cluster('c', [port]), cluster('plain', [port])]);
const eventually = { timeout: 60_000 };
const bigNodes = 40;
let folder: string;
let copyServer: Server;
let isCurrent: () => Promise<boolean>;
let readers = 0;

beforeAll(async () => {
  for (const at of ['/app', '/app/a', '/other', '/big'])
    await scene.client.create(at, null, openAcl, 'persistent');
  for (let index = 0; index < bigNodes; index += 1)
    await scene.client.create(`/big/n${index}`, randomFillSync(Buffer.alloc(100_000)), openAcl, 'persistent');
  folder = await tempDir('copy');
  const socket = path.join(folder, 's');
  const served = { tree: scene.server.database.tree, isCurrent: () => isCurrent(), warn: expect.fail };
  copyServer = serveTreeCopy(socket, served).on('connection', (connection) => {
    readers += 1;
    connection.once('close', () => (readers -= 1));
  });
  copyProviders().set('test', ({ id }) => (id === 'c' ? socket : null));
});
beforeEach(() => {
  isCurrent = () => Promise.resolve(true);
});
afterAll(async () => {
  copyServer.close();
  await removeDir(folder);
});

const write = async (at: string, text: string): Promise<bigint> =>
  (await scene.client.setData(at, Buffer.from(text), -1)).zxid;
/** The console's own sessions also consume zxids, so a copy can be slightly newer than the last write. */
function includingWrite(zxid: string | null | undefined, written: bigint): string {
  expect(BigInt(zxid ?? 0)).toBeGreaterThanOrEqual(written);
  return zxid!;
}
const announce = async (at: string, id = 'c'): Promise<ExportView> =>
  (await callRoute(exportsRoute.POST, 'POST', id, { body: { paths: [at] } })).body as ExportView;
const viewOf = async ({ id }: ExportView) => (await callRoute(one.GET, 'GET', 'c', { params: { id } })).body;
const released = () => expect.poll(() => readers, eventually).toBe(0);

function download({ id }: ExportView, format: string): Promise<Response> {
  const request = new Request(`http://127.0.0.1:3000/api?id=${id}&format=${format}`, {
    headers: { host: '127.0.0.1:3000' },
  });
  return exportRoute.GET(request, { params: Promise.resolve({ cluster: 'c' }) });
}

async function contentOf(file: Response | Buffer) {
  const { head, batches } = await openBackup([
    file instanceof Response ? Buffer.from(await file.arrayBuffer()) : file,
  ]);
  const values = new Map<string, string>();
  for await (const { nodes } of batches)
    for (const { node } of nodes) values.set(node.path, Buffer.from(node.data ?? '', 'base64').toString());
  return { zxid: head.zxid, values };
}

test.each(['backup', 'jsonl'])(
  'a %s export from the copy is consistent at its zxid, and one from members has no zxid',
  async (format) => {
    expect(await announce('/app', 'plain')).toMatchObject({ source: 'members', zxid: null });
    expect((await contentOf(await exported('/app', format, 'plain'))).zxid).toBeUndefined();
    const written = await write('/app/a', 'before');
    const view = await announce('/app');
    const zxid = includingWrite(view.zxid, written);
    expect(view).toMatchObject({ state: 'waiting', source: 'recorder', zxid });
    expect(await write('/app/a', 'after')).toBeGreaterThan(BigInt(zxid));
    const content = await contentOf(await download(view, format));
    expect([content.zxid, content.values.get('/a')]).toEqual([zxid, 'before']);
    await released();
  },
);

test('an export that is not downloaded releases the copy, and a late download gets a newer zxid', async () => {
  const view = await announce('/app');
  await clock.advance(60_000);
  await released();
  const written = await write('/app/a', 'late');
  const zxid = includingWrite((await contentOf(await download(view, 'backup'))).zxid, written);
  expect(await viewOf(view)).toMatchObject({ state: 'done', zxid });
});

test('a download that stalls releases the copy, and still gets the whole file', async () => {
  const view = await announce('/big');
  const response = await download(view, 'jsonl');
  await write(`/big/n${bigNodes - 1}`, 'changed');
  await expect.poll(() => clock.advance(5_000).then(() => readers), eventually).toBe(0);
  expect(await viewOf(view)).toMatchObject({ state: 'running', nodes: bigNodes + 1 });
  const { zxid, values } = await contentOf(response);
  expect([zxid, values.size, [...values.values()].includes('changed')]).toEqual([
    view.zxid,
    bigNodes + 1,
    false,
  ]);
});

test('both sides of a comparison share a zxid, unless one is read from the members', async () => {
  const written = await write('/app/a', 'compared');
  const both = await compare({ left: tree('c', '/app'), right: tree('c', '/other') }, {}, 'c');
  const origin = { source: 'recorder', zxid: includingWrite(both.zxid, written) };
  expect(both).toMatchObject({ ...origin, left: { ...origin, expected: 2 }, right: origin });
  expect(linesOf(await listed(both))).toEqual(['left /a']);
  const mixed = await compare({ left: tree('c', '/app'), right: tree('plain', '/app') }, {}, 'c');
  expect(mixed).toMatchObject({
    source: 'members',
    zxid: null,
    left: { source: 'recorder' },
    counts: { equal: 2 },
  });
  const { id } = await upload(await exported('/app', 'backup'));
  const file = await compare(
    { left: { kind: 'upload', upload: id, path: '/' }, right: tree('c', '/app') },
    {},
    'c',
  );
  expect(file).toMatchObject({
    source: 'recorder',
    left: { source: null, zxid: null },
    counts: { equal: 2 },
  });
  await released();
});

test('the list of backups has the zxid of each file, and a running backup can be stopped', async () => {
  const body = {
    name: 'app',
    paths: ['/app'],
    when: 'manually',
    timeZone: 'UTC',
    folder: defaultBackupFolder(),
    keep: 5,
  };
  const written = await write('/app/a', 'saved');
  const params = {
    id: (await callRoute(backupsRoute.POST, 'POST', 'c', { body })).body.schedules[0]!.id as string,
  };
  const ended = (isNew: (schedule: BackupSchedule) => boolean) =>
    until('the backup ends', async () => {
      const [schedule] = (await callRoute(backupsRoute.GET, 'GET', 'c')).body.schedules as [BackupSchedule];
      return schedule.running === null && isNew(schedule) ? schedule : undefined;
    });
  await clock.advance(15_000);
  const [file] = (await ended(({ last }) => last !== null)).files;
  const zxid = includingWrite(file?.zxid, written);
  expect((await checkBackup(path.join(body.folder, file!.name))).head.zxid).toBe(zxid);

  let proceed: (isReady: boolean) => void = () => undefined;
  const waiting = new Promise<boolean>((resolve) => (proceed = resolve));
  isCurrent = () => waiting;
  await callRoute(scheduleRoute.POST, 'POST', 'c', { params, body: {} });
  await callRoute(runRoute.DELETE, 'DELETE', 'c', { params });
  proceed(true);
  const stopped = await ended(({ last }) => last?.fault !== null);
  expect([stopped.last?.fault, stopped.files]).toEqual(['It was stopped in the console.', [file]]);
  await released();
});
