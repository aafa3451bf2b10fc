import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as change from '@/app/api/clusters/[cluster]/changes/[id]/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import * as exporting from '@/app/api/clusters/[cluster]/export/route';
import * as item from '@/app/api/clusters/[cluster]/jobs/[id]/items/[seq]/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as search from '@/app/api/clusters/[cluster]/searches/[id]/route';
import * as searches from '@/app/api/clusters/[cluster]/searches/route';
import { openAccounts } from '@/lib/access/accounts/database';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { asUser as as, rulesWith } from '../../../../support/people';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';

// Ann may do everything but reveal values, Bob may reveal them too.
const mark = 'hunter-mark-7';
const secret = '/app/secrets/db';
const secretValue = `stored ${mark}`;
let dir: string;
let server: InProcessServer;
let host: ServicesHost;
let client: ZooKeeperClient;

beforeAll(async () => {
  dir = await tempDir('masks');
  server = await startInProcess(dir);
  const access = rulesWith(
    [
      { name: 'team', who: ['user:ann'], can: ['edit', 'delete', 'acl', 'jobs', 'clients'] },
      { name: 'lead', who: ['user:bob'], can: ['all'] },
    ],
    { masked: [{ paths: ['/app/secrets/**'] }] },
  );
  host = startServices([cluster('a', [server.port])], undefined, access);
  client = connectTo(server.port);
  for (const [path, value] of [
    ['/app', ''],
    ['/app/secrets', ''],
    [secret, secretValue],
    ['/app/plain', 'plain'],
  ] as const)
    await client.create(path, Buffer.from(value), openAcl, 'persistent');
});
afterAll(async () => {
  client?.close();
  await host?.stop();
  await server?.close();
  await removeDir(dir);
});

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const reports = (answer: unknown): boolean => {
  const text = JSON.stringify(answer);
  const packed = text.match(/[A-Za-z0-9+/=]{12,}/g) ?? [];
  return [text, ...packed.map((one) => Buffer.from(one, 'base64').toString('latin1'))].some((one) =>
    one.includes(mark),
  );
};

test('no response contains a masked value: znode, conflict, history or search', async () => {
  const path = '/app/secrets/rotated';
  await client.create(path, Buffer.from(`first ${mark}`), openAcl, 'persistent');
  const read = await callRoute(node.GET, 'GET', 'a', { query: { path }, headers: as('ann') });
  expect(read.body).toMatchObject({ data: null, dataOmitted: 'masked' });
  const write = (version: number) =>
    callRoute(data.PUT, 'PUT', 'a', {
      body: { path, data: base64(`second ${mark}`), version },
      headers: as('bob'),
    });
  expect((await write(0)).status).toBe(200);
  const conflict = await write(0);
  expect(conflict.body.error).toMatchObject({ code: 'VERSION_CONFLICT', details: { data: null } });
  const list = await callRoute(changes.GET, 'GET', 'a', { headers: as('ann') });
  const id = String(list.body.changes[0]!.id);
  const kept = await callRoute(change.GET, 'GET', 'a', { params: { id }, headers: as('ann') });
  expect(kept.body).toMatchObject({ before: { dataOmitted: 'masked', dataHash: null } });
  const body = { path: '/', text: mark, places: ['value', 'name'], matchCase: false } as const;
  const begun = await callRoute(searches.POST, 'POST', 'a', { body, headers: as('ann') });
  const found = await until('the search ended', async () => {
    const params = { id: begun.body.id as string };
    const view = await callRoute(search.GET, 'GET', 'a', { params, headers: as('ann') });
    return view.body.state === 'running' ? undefined : view;
  });
  expect(found.body).toMatchObject({ state: 'done', results: [] });
  expect(found.body.skipped.masked).toContain(secret);
  expect([read, conflict, list, kept, found].filter(reports)).toEqual([]);
});

test.each(['csv', 'backup', 'jsonl', 'zip', 'properties', 'yaml', 'json'])(
  'an export as %s contains plain values but no masked ones',
  async (format) => {
    const request = new Request(`http://127.0.0.1:3000/api?path=/app&format=${format}`, {
      headers: { host: '127.0.0.1:3000', ...as('bob') },
    });
    const answer = await exporting.GET(request, { params: Promise.resolve({ cluster: 'a' }) });
    expect(answer.status).toBe(200);
    const bytes = Buffer.from(await answer.arrayBuffer());
    const text = (format === 'backup' ? gunzipSync(bytes) : bytes).toString('latin1');
    const has = (value: string): boolean => text.includes(value) || text.includes(base64(value));
    expect([has('plain'), has(secretValue), has(mark)]).toEqual([true, false, false]);
  },
);

test('copying a masked value requires the reveal permission', async () => {
  const body = {
    kind: 'copyTree',
    from: { cluster: 'a', paths: [secret] },
    to: '/app/copy',
    into: false,
  } as const;
  const plan = async (who: string) => {
    const begun = await callRoute(jobs.POST, 'POST', 'a', { body, headers: as(who) });
    return until('the plan is made', async () => {
      const params = { id: begun.body.id as string };
      const view = await callRoute(job.GET, 'GET', 'a', { params, headers: as(who) });
      return view.body.state === 'planning' ? undefined : view.body;
    });
  };
  expect(await plan('ann')).toMatchObject({ state: 'failed', error: { code: 'FORBIDDEN' } });
  const planned = await plan('bob');
  expect(planned).toMatchObject({ state: 'planned', items: 1 });
  const params = { id: planned.id as string, seq: '0' };
  const shown = await callRoute(item.GET, 'GET', 'a', { params, headers: as('ann') });
  expect(shown.body.after).toMatchObject({ data: null, dataOmitted: 'masked' });
});

test.each([false, true])(
  'an import (overwrite: %s) does not confirm a guess of a masked value',
  async (overwrite) => {
    const plan = async (who: string, guess: string) => {
      const file = base64(JSON.stringify({ db: guess }));
      const body = {
        kind: 'import',
        path: '/app/secrets',
        file,
        name: 'guess.json',
        overwrite,
        prune: false,
      } as const;
      const begun = await callRoute(jobs.POST, 'POST', 'a', { body, headers: as(who) });
      const params = { id: begun.body.id as string };
      return until('the plan is made', async () => {
        const { state, items, unchanged, left } = (
          await callRoute(job.GET, 'GET', 'a', { params, headers: as(who) })
        ).body;
        return state === 'planning' ? undefined : { state, items, unchanged, left };
      });
    };
    expect(await plan('bob', secretValue)).toMatchObject({ state: 'planned', items: 0, unchanged: 1 });
    expect(await plan('ann', secretValue)).toEqual(await plan('ann', `STORED ${mark}`));
  },
);

test('revealing a value requires the reveal permission and is recorded in the audit log', async () => {
  const reveal = (who: string) =>
    callRoute(node.GET, 'GET', 'a', { query: { path: secret, reveal: '1' }, headers: as(who) });
  expect((await reveal('ann')).body.error).toMatchObject({ code: 'FORBIDDEN', details: { right: 'reveal' } });
  const { body } = await reveal('bob');
  expect(Buffer.from(body.data!, 'base64').toString()).toBe(secretValue);
  const lines = openAccounts(host.dataDir).prepare("SELECT who, path FROM audit WHERE act = 'reveal'").all();
  expect(lines).toEqual([{ who: 'user:bob', path: secret }]);
});
