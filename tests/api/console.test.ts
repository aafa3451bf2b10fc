import { afterAll, beforeAll, expect, test } from 'vitest';
import type { CommandResponse } from '@/lib/api/commands';
import type { JobView } from '@/lib/api/jobs';
import type { MetricsResponse } from '@/lib/api/metrics';
import type { OverviewResponse } from '@/lib/api/overview';
import { pageNames, pageUrl } from '../e2e/pages';
import {
  changeKinds,
  jobEnded,
  lastChange,
  runJob,
  takeBack,
  treeOf,
  type Ask,
} from '../support/change-kinds';
import { connectTo } from '../support/connect';
import { apiCallerOf, startConsole, type RunningConsole } from '../support/console';
import { openEvents } from '../support/event-stream';
import { Writer } from '../support/writer';

/** The built console over HTTP, with the ensemble that `npm start` brings up. */

let running: RunningConsole;
let ask: Ask;
let writer: Writer;
beforeAll(async () => {
  running = await startConsole({ ensemble: true });
  ask = apiCallerOf(running, 'local');
  writer = new Writer(running.serverPort);
});
afterAll(() => running?.stop());

const overview = async () => (await ask('GET', 'overview')).body as OverviewResponse;

test('the overview has the role of each member, and four-letter words agree', async () => {
  const { members, quorum } = await overview();
  expect(members.map(({ role }) => role).sort()).toEqual(['follower', 'follower', 'leader', 'observer']);
  expect(quorum).toMatchObject({ voters: 3, votersUp: 3, canLose: 1 });
  for (const { name, role } of members) {
    const command = await ask('POST', 'commands', { member: name, word: 'srvr' });
    expect((command.body as CommandResponse).raw).toContain(`Mode: ${role}`);
  }
});

test.each(pageNames)('the page %s is rendered, and its scripts and styles are served', async (name) => {
  const page = await fetch(pageUrl(running.url, 'local', name, '/zookeeper'));
  expect(page.status).toBe(200);
  const files = [...(await page.text()).matchAll(/(?:src|href)="(\/_next\/static\/[^"]+)"/g)].map(
    ([, file]) => file,
  );
  expect(files.length).toBeGreaterThan(2);
  for (const file of new Set(files))
    expect(
      (await fetch(running.url + file, { method: 'HEAD', headers: { 'accept-encoding': 'identity' } }))
        .status,
      file,
    ).toBe(200);
});

test('each GET route of the OpenAPI document succeeds or returns a 4xx error body', async () => {
  const { paths } = await (await fetch(`${running.url}/api/openapi.json`)).json();
  const readable = Object.keys(paths).filter((path) => 'get' in paths[path]);
  expect(readable.length).toBeGreaterThan(60);
  const wrong: string[] = [];
  for (const path of readable) {
    const address = path.replace('{cluster}', 'local').replace(/\{\w+\}/g, '1');
    const answer = await fetch(`${running.url}${address}?path=/zookeeper`, { redirect: 'manual' });
    if (answer.status < 400) await answer.body?.cancel();
    else if (answer.status >= 500 || !/^\{"error":\{"code":"[A-Z_]+"/.test(await answer.text()))
      wrong.push(`${path}: ${answer.status}`);
  }
  expect(wrong).toEqual([]);
});

test.each(Object.entries(changeKinds))(
  'a change (%s) reaches the ensemble, is in the history, and can be undone',
  async (name, kind) => {
    const root = `/${name}`;
    const client = connectTo(running.serverPort);
    const tree = () => client.sync(root).then(() => treeOf(client, root));
    try {
      await ask('POST', 'node', { path: root, data: null, acl: null, mode: 'persistent' });
      await ask('POST', 'node', { path: `${root}/value`, data: btoa('old'), acl: null, mode: 'persistent' });
      const before = await tree();
      expect(await kind.make(ask, root)).toMatchObject({ status: 200 });
      expect(await tree()).not.toEqual(before);
      await takeBack(ask, (await lastChange(ask, root))!);
      expect(await tree()).toEqual(before);
    } finally {
      client.close();
    }
  },
);

test('rejects a write with a stale version, and deletes a subtree with a job', async () => {
  for (const path of ['/old', '/old/a', '/old/a/b']) await writer.create(path);
  await writer.set('/old', 'theirs');
  const late = await ask('PUT', 'data', { path: '/old', data: btoa('mine'), version: 0 });
  expect([late.status, late.body.error!.code]).toEqual([409, 'VERSION_CONFLICT']);
  expect((await writer.data('/old')).text).toBe('theirs');
  const { id } = (await ask('POST', 'jobs', { kind: 'deleteTree', paths: ['/old'] })).body as JobView;
  await jobEnded(ask, id, 'planning');
  expect(await runJob(ask, id, 'old')).toMatchObject({ state: 'done' });
  await expect.poll(() => writer.exists('/old')).toBe(false);
});

test('a watch reports the changes of other clients as server-sent events', async () => {
  await writer.create('/watched');
  const events = await openEvents(`${running.url}/api/clusters/local/events`);
  const { stream } = await events.next('hello');
  await ask('GET', 'node?path=/watched&sync=1');
  const watches = [{ path: '/watched', mode: 'node' }];
  expect((await ask('PUT', `events/${stream}`, { watches })).body).toMatchObject({
    watches: [{ active: true }],
  });
  await writer.set('/watched', 'new');
  await expect
    .poll(() => events.next('znode'))
    .toMatchObject({ kind: 'dataChanged', path: '/watched', own: false });
});

test('samples each member and reports a failing check within two simulated minutes', async () => {
  await writer.create('/needed');
  await ask('GET', 'node?path=/needed&sync=1');
  const check = { name: 'Needed', path: '/needed', expect: { exists: true } };
  expect(await ask('POST', 'checks', check)).toMatchObject({ status: 200 });
  await writer.remove('/needed');
  await ask('GET', 'node?path=/needed&sync=1');
  await running.advance(120_000);
  const { members, sampleEveryMs } = (await ask('GET', 'metrics?range=5m')).body as MetricsResponse;
  expect(members).toHaveLength(4);
  for (const { series } of members)
    expect(series.znodes!.filter((value) => value !== null).length).toBeGreaterThanOrEqual(
      120_000 / sampleEveryMs - 1,
    );
  expect((await overview()).problems.map(({ kind }) => kind)).toContain('check');
});
