import { beforeEach, expect, test } from 'vitest';
import { GET as readAudit } from '@/app/api/audit/route';
import { GET as exportFile } from '@/app/api/clusters/[cluster]/export/route';
import { GET as readNode, POST as createNode } from '@/app/api/clusters/[cluster]/node/route';
import { PUT as writeData } from '@/app/api/clusters/[cluster]/data/route';
import { POST as addNote } from '@/app/api/clusters/[cluster]/notes/route';
import type { AuditLineView } from '@/lib/api/audit';
import { reasonHeader } from '@/lib/api/reason';
import { remoteAddressHeader } from '@/lib/config/host';
import { openAcl } from '@/lib/protocol/data';
import { deniedRequestLog } from '@/lib/services/core/audit/refusals';
import type { RouteHandler } from '@/lib/services/http';
import { callRoute, cluster } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { serviceScenePerTest } from '../../../../support/service-scene';

const scene = serviceScenePerTest(
  'audit',
  (port) => [cluster('one', [port]), cluster('two', [port])],
  loginWith([
    { name: 'operators', who: ['group:sre'], can: ['all'] },
    {
      name: 'orders',
      who: ['user:ann'],
      on: { clusters: ['one'], paths: ['/orders/**'] },
      can: ['read', 'edit', 'audit'],
    },
    { name: 'readers', who: ['user:eve'], on: { clusters: ['one'], paths: ['/eve'] }, can: ['read'] },
  ]),
);
const sue = { ...asUser('sue', 'sre'), [remoteAddressHeader]: '10.0.0.1' };
const ann = { ...asUser('ann'), [remoteAddressHeader]: '10.0.0.2' };
const eve = { ...asUser('eve'), [remoteAddressHeader]: '10.0.0.3' };

const call = (handler: RouteHandler, query: string, headers: Record<string, string>) =>
  handler(
    new Request(`http://127.0.0.1:3000/api/audit${query}`, {
      headers: { host: '127.0.0.1:3000', ...headers },
    }),
    {
      params: Promise.resolve({ cluster: 'one' }),
    },
  );
async function lines(query = '', headers = sue): Promise<AuditLineView[]> {
  const response = await call(readAudit, query, headers);
  expect(response.status).toBe(200);
  const text = await response.text();
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as AuditLineView);
}
const create = (path: string, headers: Record<string, string>) =>
  callRoute(createNode, 'POST', 'one', {
    body: { path, data: null, mode: 'persistent', acl: null },
    headers,
  });
const downloadOrders = async () => (await call(exportFile, '?path=/orders&format=jsonl', sue)).text();

async function writeNote(): Promise<void> {
  const note = new Request('http://127.0.0.1:3000/api/clusters/one/notes', {
    method: 'POST',
    headers: { host: '127.0.0.1:3000', 'content-type': 'application/json', ...sue },
    body: JSON.stringify({ at: 1, text: 'deployed' }),
  });
  await addNote(note, { params: Promise.resolve({ cluster: 'one' }) });
}

/** Logs three entries for /orders, then four for another path, another cluster or no path. */
async function fillLog(): Promise<void> {
  await create('/orders/a', ann);
  await create('/orders/x', eve);
  await downloadOrders();
  await create('/guess', eve);
  await writeNote();
  await callRoute(readNode, 'GET', 'two', { query: { path: '/' }, headers: eve });
  await callRoute(readNode, 'GET', 'one', { headers: { [remoteAddressHeader]: '10.9.9.9' } });
  expect(await lines()).toHaveLength(7);
}

beforeEach(async () => {
  await scene.client.create('/orders', null, openAcl, 'persistent');
});

test('logs one entry per change with its user, address, action, reason, result and change ID', async () => {
  const reason = { [reasonHeader]: encodeURIComponent('Ticket 12 · 修复') };
  await create('/orders/a', { ...ann, ...reason });
  const reply = await callRoute(writeData, 'PUT', 'one', {
    body: { path: '/orders/a', data: 'YQ==', version: 7 },
    headers: sue,
  });
  expect(reply.status).toBe(409);
  const [made, failed, ...more] = await lines();
  expect(more).toEqual([]);
  expect(Object.keys(made!).slice(0, 8)).toEqual([
    'at',
    'who',
    'from',
    'act',
    'cluster',
    'path',
    'reason',
    'result',
  ]);
  expect(made).toMatchObject({
    who: 'user:ann',
    from: '10.0.0.2',
    act: 'create',
    cluster: 'one',
    path: '/orders/a',
    reason: 'Ticket 12 · 修复',
    result: 'done',
    details: { change: expect.any(Number) },
  });
  expect(failed).toMatchObject({ who: 'user:sue', act: 'set', result: 'failed' });
  const changeOf = (line: typeof made): number => (line!.details as { change: number }).change;
  expect(changeOf(failed)).toBeGreaterThan(changeOf(made));
});

test('logs settings changes and downloads, but not reads', async () => {
  await create('/orders/a', ann);
  const [last] = (await lines()).slice(-1);
  await callRoute(readNode, 'GET', 'one', { query: { path: '/orders' }, headers: sue });
  await writeNote();
  await downloadOrders();
  const added = await lines(`?after=${last!.id}`);
  expect(added.map(({ act, path, details }) => [act, path, details])).toEqual([
    ['settings', null, { request: 'POST notes', route: 'POST notes' }],
    ['download', '/orders', { file: 'one-orders.jsonl' }],
  ]);
});

test('logs the first denied request at once and aggregates identical ones', async () => {
  for (let time = 0; time < 5; time += 1) expect((await create('/orders/x', eve)).status).toBe(403);
  for (let time = 0; time < 3; time += 1)
    expect(
      (await callRoute(readNode, 'GET', 'one', { headers: { [remoteAddressHeader]: '10.9.9.9' } })).status,
    ).toBe(401);
  // The cluster is hidden from her, but the attempt is still logged.
  expect((await callRoute(readNode, 'GET', 'two', { query: { path: '/' }, headers: eve })).status).toBe(404);
  deniedRequestLog().flush();
  const refused = await lines('?result=refused');
  expect(
    refused.map(({ who, from, act, cluster: at, path, details }) => [
      who ?? from,
      act,
      at,
      path,
      details?.times,
    ]),
  ).toEqual([
    ['user:eve', 'edit', 'one', '/orders/x', undefined],
    ['10.9.9.9', 'request', null, null, undefined],
    ['user:eve', 'request', 'two', null, undefined],
    ['user:eve', 'edit', 'one', '/orders/x', 4],
    ['10.9.9.9', 'request', null, null, 2],
  ]);
});

test('caps the number of entries for many different denied requests', async () => {
  const before = (await lines('?limit=10000')).length;
  for (let time = 0; time < 200; time += 1) await create(`/guess/${time}`, eve);
  deniedRequestLog().flush();
  const added = (await lines('?limit=10000')).slice(before);
  expect(added).toHaveLength(51);
  expect(added.at(-1)).toMatchObject({ who: 'user:eve', details: { times: 150 } });
});

test('a user sees only the entries for paths on which they have the `audit` permission', async () => {
  await fillLog();
  await create('/elsewhere', sue);
  const seen = await lines('?limit=10000', ann);
  expect(seen.length).toBeGreaterThan(2);
  expect(seen.filter(({ path }) => path?.startsWith('/orders') !== true)).toEqual([]);
  expect(await lines('?path=/elsewhere', ann)).toEqual([]);
  expect(await lines('?path=/elsewhere')).toHaveLength(1);
  expect((await call(readAudit, '', eve)).status).toBe(403);
});

test('pages backwards with before and forwards with after', async () => {
  await fillLog();
  const all = await lines('?limit=10000');
  const page = await lines('?limit=3');
  expect(page).toEqual(all.slice(-3));
  expect(await lines(`?limit=3&before=${page[0]!.id}`)).toEqual(all.slice(-6, -3));
  expect(await lines(`?after=${page[2]!.id}`)).toEqual([]);
  expect(await lines(`?after=${page[0]!.id}&limit=1`)).toEqual([page[1]]);
  expect((await call(readAudit, '?after=nothing', sue)).status).toBe(400);
  expect((await call(readAudit, '?from=yesterday', sue)).status).toBe(400);
});

test('the CSV download escapes formulas in user input', async () => {
  await create('/orders/b', { ...sue, [reasonHeader]: encodeURIComponent('=HYPERLINK("http://x")') });
  const response = await call(readAudit, '?format=csv&limit=all', sue);
  expect(response.headers.get('content-disposition')).toContain('zoodeck-audit.csv');
  expect(await response.text()).toContain(`"'=HYPERLINK(""http://x"")"`);
});
