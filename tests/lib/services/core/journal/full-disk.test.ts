import { randomBytes } from 'node:crypto';
import path from 'node:path';
import { afterEach, expect, test } from 'vitest';
import * as acl from '@/app/api/clusters/[cluster]/acl/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import type { ChangeRow } from '@/lib/api/changes';
import type { JobView } from '@/lib/api/jobs';
import { consoleHost } from '@/lib/config/host';
import { openAcl } from '@/lib/protocol/data';
import { settleUnknownOutcomes } from '@/lib/services/core/journal/unsettled';
import { changeKinds, treeOf, type Ask } from '../../../../support/change-kinds';
import { callRoute, cluster, type RouteReply, type Handler } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { jobs as registry } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { journal } from '@/lib/services/core/journal/journal';
import { connectDatabase } from '@/lib/store/sqlite/driver';

/**
 * Simulates a full disk by limiting SQLite's page count, which causes the same error. Values are random so that the
 * history cannot compress them.
 */
const scene = serviceScene('full-disk', (port) => [cluster('c', [port])]);

const pages = (name: string): number =>
  Object.values(journalDatabase().prepare(`PRAGMA ${name}`).get() as Record<string, number>)[0]!;
const fillDisk = (): void => {
  journalDatabase().exec('VACUUM; PRAGMA wal_checkpoint(TRUNCATE)');
  journalDatabase().exec(`PRAGMA max_page_count = ${pages('page_count')}`);
};
const freeDisk = (): void => void journalDatabase().exec('PRAGMA max_page_count = 1000000');
afterEach(freeDisk);

const valueOf = async (at: string) => (await scene.client.getData(at)).value.data?.length;
const look = (id: string, moving: string) =>
  until(`no longer ${moving}`, async () => {
    const view = (await callRoute(job.GET, 'GET', 'c', { params: { id } })).body as JobView;
    return view.state === moving ? undefined : view;
  });

test('rejects a change whose old value cannot be journalled, and allows it once there is space', async () => {
  await scene.client.create('/big', randomBytes(200_000), openAcl, 'persistent');
  const write = () => callRoute(data.PUT, 'PUT', 'c', { body: { path: '/big', data: '', version: 0 } });
  await callRoute(changes.GET, 'GET', 'c', {});
  fillDisk();
  const refused = await write();
  expect([refused.status, refused.body.error!.code, await valueOf('/big')]).toEqual([
    507,
    'NOT_KEPT',
    200_000,
  ]);
  freeDisk();
  expect([(await write()).status, await valueOf('/big')]).toEqual([200, 0]);
});

test('rejects every kind of change when the journal is full', async () => {
  const ask: Ask = (method, resource, body) => {
    const routes: Readonly<Record<string, object>> = { acl, data, node };
    const handler = (routes[resource] as Record<string, Handler>)[method]!;
    return callRoute(handler, method, 'c', { body });
  };
  await callRoute(changes.GET, 'GET', 'c', {});
  for (const [name, { make }] of Object.entries(changeKinds)) {
    const root = `/${name}-${'x'.repeat(3_000)}`;
    await scene.client.create(root, null, openAcl, 'persistent');
    await scene.client.create(`${root}/value`, Buffer.from('old'), openAcl, 'persistent');
    const before = await treeOf(scene.client, root);
    fillDisk();
    const answer = (await make(ask, root)) as RouteReply;
    freeDisk();
    expect([name, answer.body.error?.code]).toEqual([name, 'NOT_KEPT']);
    expect(await treeOf(scene.client, root)).toEqual(before);
  }
});

test('an outcome that could not be stored on a full disk is resolved later', async () => {
  await scene.client.create('/later', Buffer.from('old'), openAcl, 'persistent');
  await callRoute(changes.GET, 'GET', 'c', {});
  journalDatabase().exec('VACUUM; PRAGMA wal_checkpoint(TRUNCATE)');
  // There is room for the entry and not for the value that is written.
  journalDatabase().exec(`PRAGMA max_page_count = ${pages('page_count') + 8}`);
  const body = { path: '/later', data: randomBytes(200_000).toString('base64'), version: 0 };
  expect((await callRoute(data.PUT, 'PUT', 'c', { body })).status).toBe(200);
  const last = async () => (await callRoute(changes.GET, 'GET', 'c', {})).body.changes[0] as ChangeRow;
  expect((await last()).outcome).toBe('unknown');
  freeDisk();
  await settleUnknownOutcomes('c', scene.client);
  const { id, outcome } = await last();
  expect(outcome).toBe('done');
  const undone = await callRoute(undo.POST, 'POST', 'c', { params: { id: String(id) } });
  expect([undone.status, await valueOf('/later')]).toEqual([200, 3]);
});

test('writes that find the file locked by another program do not prevent later commits', () => {
  const actor = { address: null, name: null, reason: null };
  const entry = { cluster: 'c', at: 1, path: '/a', kind: 'set', actor, before: null, after: null } as const;
  const db = journalDatabase();
  const entries = journal();
  const { items } = registry().store;
  const other = connectDatabase(path.join(consoleHost().settings.dataDir, 'console', 'changes.db'));
  db.exec('PRAGMA busy_timeout = 0');
  other.exec('BEGIN IMMEDIATE');
  expect(() => entries.addAll(Array(8).fill(entry))).toThrow('locked');
  expect(() => items.add('job', [{ seq: 0, cluster: 'c', op: 'set', path: '/a', args: {} }])).toThrow(
    'locked',
  );
  other.exec('ROLLBACK');
  db.exec('PRAGMA busy_timeout = 2000');
  const id = entries.add({ ...entry, outcome: 'failed' });
  expect(other.prepare('SELECT path FROM changes WHERE id = ?').all(id)).toEqual([{ path: '/a' }]);
  other.close();
});

test('a job stops before changes that it cannot journal, and resumes once there is space', async () => {
  await scene.client.create('/tree', null, openAcl, 'persistent');
  for (let index = 0; index < 20; index += 1)
    await scene.client.create(`/tree/${index}`, randomBytes(100_000), openAcl, 'persistent');
  const { body } = await callRoute(jobs.POST, 'POST', 'c', {
    body: { kind: 'deleteTree', paths: ['/tree'] },
  });
  await look(body.id, 'planning');
  const run = () => callRoute(job.POST, 'POST', 'c', { params: { id: body.id }, body: { confirm: 'tree' } });
  // There is room for the job's first entry, but not for the values that it deletes.
  journalDatabase().exec('PRAGMA wal_checkpoint(TRUNCATE)');
  journalDatabase().exec(`PRAGMA max_page_count = ${pages('page_count') + 20}`);
  await run();
  expect(await look(body.id, 'running')).toMatchObject({
    state: 'interrupted',
    done: 0,
    resumable: true,
    error: { code: 'NOT_KEPT' },
  });
  expect((await scene.client.getChildren('/tree')).value.children).toHaveLength(20);
  freeDisk();
  await run();
  expect(await look(body.id, 'running')).toMatchObject({ state: 'done', done: 21 });
});
