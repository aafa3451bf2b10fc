import { beforeAll, expect, test } from 'vitest';
import * as change from '@/app/api/clusters/[cluster]/changes/[id]/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import type { ChangeRow } from '@/lib/api/changes';
import { openAcl } from '@/lib/protocol/data';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { callRoute, cluster, type BodyOf } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { imageWith, writeHistory, type Reported } from '../../../../support/recorded-history';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

/** Lists the changes of all clients, using a history like one that a recorder writes. */

const access = rulesWith([{ name: 'all', who: ['group:sre'], can: ['all'] }], {
  approval: [{ paths: ['/guarded/**'] }],
});
const scene = serviceScene('recorded-changes', (port) => [cluster('main', [port])], access);
const headers = asUser('op', 'sre');
const now = Date.now();
const times = { began: now - 500_000, gap: now - 400_000, level: now - 300_000, late: now - 60_000 };
/** A change made by the console whose response was lost. */
let lost: ChangeRow;

const list = async (query: object): Promise<ChangeRow[]> =>
  (await callRoute(changes.GET, 'GET', 'main', { query: { by: 'all', ...query }, headers })).body.changes;
const planned = async (request: BodyOf<typeof jobs.POST>) => {
  const { body } = await callRoute(jobs.POST, 'POST', 'main', { body: request, headers });
  return until('the plan is made', async () => {
    const view = (await callRoute(job.GET, 'GET', 'main', { params: { id: body.id }, headers })).body;
    return view.state === 'planned' ? view : undefined;
  });
};

beforeAll(async () => {
  for (const path of ['/guarded', '/busy']) await scene.client.create(path, null, openAcl, 'persistent');
  const body = { path: '/lost', data: null, mode: 'persistent', acl: null } as const;
  await callRoute(node.POST, 'POST', 'main', { body, headers });
  lost = (await callRoute(changes.GET, 'GET', 'main', { headers })).body.changes[0]!;
  const own = { session: clusterSession(cluster('main', [])).use().status.sessionId! };
  journalDatabase().prepare('UPDATE changes SET session = NULL, zxid = NULL').run();
  const stats = [(await scene.client.getData('/busy')).value.stat];
  for (let version = 0; version < 12; version += 1)
    stats.push((await scene.client.setData('/busy', Buffer.from('x'), -1)).value);
  const writes = Array.from({ length: 12 }, (_, version): Reported => {
    const [before, after] = [version, version + 1].map((one) => imageWith(`${one}`, stats[one]));
    return { kind: 'set', path: '/busy', atMs: times.late + version, before, after };
  });
  const before = imageWith('guarded value');
  writeHistory('main', times.began, [
    {
      kind: 'gap',
      path: '/',
      atMs: times.level,
      sinceMs: times.gap,
      zxid: 0n,
      session: 0n,
      before: undefined,
    },
    { kind: 'delete', path: '/guarded/db', atMs: times.late, before },
    ...writes,
    { kind: 'create', path: '/lost', atMs: lost.at + 5, zxid: 99n, ...own, after: imageWith(null) },
  ]);
});

test('lists a change whose response was lost once, with the zxid of its transaction', async () => {
  const rows = await list({ path: '/lost', kinds: 'create' });
  expect(rows).toMatchObject([{ id: lost.id, name: 'op', zxid: '0x63', kind: 'create' }]);
  expect(await list({ zxid: '0x63' })).toHaveLength(1);
});

test('lists a console change once if it was also detected after a gap', async () => {
  const body = { path: '/behind', data: null, mode: 'persistent', acl: null } as const;
  await callRoute(node.POST, 'POST', 'main', { body, headers });
  const { stat } = (await scene.client.getData('/behind')).value;
  const after = imageWith(null, stat);
  const found = {
    kind: 'create',
    path: '/behind',
    atMs: Date.now(),
    sinceMs: times.late,
    session: 0n,
  } as const;
  writeHistory('main', times.began, [{ ...found, zxid: 0n, after }]);
  expect(await list({ path: '/behind', kinds: 'create' })).toMatchObject([{ name: 'op', recorded: null }]);
});

test('shows a gap in every list that it may affect, and rejects reads from before it', async () => {
  const gap = { kind: 'gap', at: times.level, recorded: { since: times.gap } };
  expect((await list({ path: '/guarded', below: 1 })).at(-1)).toMatchObject(gap);
  expect((await list({ path: '/guarded', below: 1, kinds: 'delete' })).map(({ path }) => path)).toEqual([
    '/guarded/db',
  ]);
  const query = { by: 'all', kinds: 'delete' } as const;
  expect((await callRoute(changes.GET, 'GET', 'main', { query, headers })).body.certainty).toEqual({
    level: 'approximate',
    reasons: ['gap'],
  });
  const ahead = { path: '/busy', at: now + 3_600_000 };
  expect((await callRoute(node.GET, 'GET', 'main', { query: ahead, headers })).status).toBe(410);
  for (const at of [times.began + 1, times.gap + 1]) {
    const { status, body } = await callRoute(node.GET, 'GET', 'main', {
      query: { path: '/busy', at },
      headers,
    });
    expect([status, body.error!.code, body.error!.details!.oldest]).toEqual([
      410,
      'MOMENT_UNKNOWN',
      times.level + 1,
    ]);
  }
});

test('undo warns if an application writes to the znode constantly', async () => {
  const [last] = await list({ path: '/busy', limit: 1 });
  const { body } = await callRoute(change.GET, 'GET', 'main', { params: { id: String(last!.id) }, headers });
  expect(body.undo).toMatchObject({ does: 'set', block: null });
  expect(body.undo.loses).toContain('busy');
  const plan = await planned({ kind: 'undoChanges', path: '/busy', session: '0x7' });
  expect(plan).toMatchObject({ ops: { set: 1 }, busyCount: 1, busy: ['/busy'] });
});

test('an undo that needs approval becomes a plan that does not expose the value', async () => {
  const [deleted] = await list({ path: '/guarded/db' });
  const params = { id: String(deleted!.id) };
  const refused = await callRoute(undo.POST, 'POST', 'main', { params, headers });
  expect(refused).toMatchObject({ status: 409, body: { error: { code: 'APPROVAL_REQUIRED' } } });
  const plan = refused.body.error!.details!.plan as BodyOf<typeof jobs.POST>;
  expect(plan).toEqual({ kind: 'change', change: { op: 'undo', path: '/guarded/db', id: deleted!.id } });
  expect(await planned(plan)).toMatchObject({ ops: { create: 1 }, needsApproval: true });
});
