import { expect, test } from 'vitest';
import * as acl from '@/app/api/clusters/[cluster]/acl/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as quota from '@/app/api/clusters/[cluster]/quota/route';
import type { ChangeRow } from '@/lib/api/changes';
import type { AclEntry } from '@/lib/api/common';
import type { JobView } from '@/lib/api/jobs';
import { outcomeCheckOf } from '@/lib/api/outcome-check';
import type { OutcomeCheck } from '@/lib/api/znodes';
import { createdStat, openAcl } from '@/lib/protocol/data';
import { ops, type OpName } from '@/lib/protocol/ops';
import { aclOf } from '@/lib/protocol/acl';
import { errorOf } from '@/lib/queries/fetcher';
import { imageOf, intendedOf } from '@/lib/services/core/journal/image';
import { journal } from '@/lib/services/core/journal/journal';
import { settleUnknownOutcomes } from '@/lib/services/core/journal/unsettled';
import { readCreateContext } from '@/lib/services/core/journal/observe';
import { isAsIntended, outcomeOf } from '@/lib/services/core/journal/outcome-of';
import { callRoute, cluster, type BodyOf, type Handler } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

/**
 * A write reaches the member, but the connection drops before the response. Checks what the history records and what
 * undo does.
 */

const scene = serviceScene('lost-answers', (_, proxyPort) => [cluster('c', [proxyPort])]);

const text = (value: string): string => Buffer.from(value).toString('base64');
const valueOf = async (path: string) =>
  (await scene.client.exists(path)).value === null
    ? null
    : ((await scene.client.getData(path)).value.data?.toString() ?? '');

/** Sends a change whose response is lost. Returns its history entry and the outcome check from the error response. */
async function losing<Route extends Handler>(
  op: OpName,
  route: Route,
  method: string,
  body: BodyOf<Route>,
): Promise<ChangeRow & { readonly check: OutcomeCheck }> {
  // Open the session first, so that the proxy cuts at the write and not earlier.
  await callRoute(node.GET, 'GET', 'c', { query: { path: '/' } });
  scene.proxy.cutAtReplyTo(ops[op].code);
  const answer = await callRoute(route, method, 'c', { body });
  expect(answer.body.error?.code).toBe('OUTCOME_UNKNOWN');
  const [change] = (await callRoute(changes.GET, 'GET', 'c', {})).body.changes as ChangeRow[];
  return { ...change!, check: outcomeCheckOf(errorOf(answer.status, JSON.stringify(answer.body)))! };
}
const takeBack = async ({ id }: ChangeRow) =>
  (await callRoute(undo.POST, 'POST', 'c', { params: { id: String(id) } })).status;
const creation = (path: string, value: string, more = {}): BodyOf<typeof node.POST> => ({
  path,
  data: text(value),
  acl: null,
  mode: 'persistent',
  ttlMs: null,
  ...more,
});

test('a value or ACL write with a lost response can be undone', async () => {
  await scene.client.create('/value', Buffer.from('old'), openAcl, 'persistent');
  const set = await losing('setData', data.PUT, 'PUT', { path: '/value', data: text('new'), version: 0 });
  expect([set.outcome, await valueOf('/value')]).toEqual(['done', 'new']);
  expect([await takeBack(set), await valueOf('/value')]).toEqual([200, 'old']);
  const entries = [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'ADMIN'] }] as const;
  const body = { path: '/value', acl: entries, aversion: 0, allowLockout: true };
  const change = await losing('setACL', acl.PUT, 'PUT', body);
  expect([change.outcome, await takeBack(change)]).toEqual(['done', 200]);
  expect((await scene.client.getACL('/value')).value.acl).toEqual(openAcl);
});

test.each(['set', 'acl'] as const)('a recreated znode does not prove the outcome of a lost %s', (kind) => {
  const image = (czxid: bigint, version: number) =>
    imageOf({ stat: { ...createdStat(czxid, 0), version, aversion: version }, data: null, acl: openAcl });
  const sent = { kind, path: '/a', before: image(2n ** 60n, 0), intended: intendedOf(null, openAcl) };
  const nodes = [{ path: '/a', image: image(2n ** 60n + 1n, 1) }];
  expect(outcomeOf(sent, { nodes, births: null })).toMatchObject({ found: 'unclear', why: 'replaced' });
});

test('a plain or sequential create with a lost response can be undone', async () => {
  const made = await losing('create2', node.POST, 'POST', creation('/made', 'x'));
  expect([made.outcome, await takeBack(made), await valueOf('/made')]).toEqual(['done', 200, null]);
  await scene.client.create('/seq', null, openAcl, 'persistent');
  const body = creation('/seq/n-', 'x', { mode: 'persistentSequential' });
  const sequential = await losing('create2', node.POST, 'POST', body);
  expect([sequential.outcome, sequential.path]).toEqual(['done', '/seq/n-0000000000']);
  expect(sequential.check).toMatchObject({ found: 'applied', why: 'created', path: '/seq/n-0000000000' });
  expect([await takeBack(sequential), await valueOf('/seq/n-0000000000')]).toEqual([200, null]);
});

test('a create with parents and a lost response can be undone, including the parents', async () => {
  const made = await losing('multi', node.POST, 'POST', creation('/a/b/c', 'x', { parents: true }));
  expect([made.kind, made.outcome, await valueOf('/a/b/c')]).toEqual(['createPath', 'done', 'x']);
  const look = (id: string, moving: string) =>
    until(`no longer ${moving}`, async () => {
      const view = (await callRoute(job.GET, 'GET', 'c', { params: { id } })).body as JobView;
      return view.state === moving ? undefined : view;
    });
  const { body } = await callRoute(jobs.POST, 'POST', 'c', { body: { kind: 'restore', job: made.job! } });
  expect(await look(body.id, 'planning')).toMatchObject({ items: 3, leftCount: 0 });
  await callRoute(job.POST, 'POST', 'c', { params: { id: body.id }, body: {} });
  expect(await look(body.id, 'running')).toMatchObject({ state: 'done' });
  expect(await valueOf('/a')).toBeNull();
});

test('cannot decide whether an unreadable znode is the one that the console created', () => {
  const own: AclEntry = { scheme: 'digest', id: `nobody:${'A'.repeat(27)}=`, permissions: ['READ'] };
  const intended = intendedOf(Buffer.from('x'), aclOf([own]));
  const parts = { stat: null, data: 'noAuth', acl: null } as const;
  expect(isAsIntended(imageOf(parts), intended)).toBeNull();
  expect(isAsIntended(imageOf({ ...parts, acl: openAcl }), intended)).toBe(false);
  // The server replaces an `auth` entry with the caller's identity, so only the value can be compared.
  const forAuth = intendedOf(Buffer.from('x'), aclOf([{ ...own, scheme: 'auth', id: '' }]));
  expect(isAsIntended(imageOf({ stat: null, data: Buffer.from('x'), acl: openAcl }), forAuth)).toBe(true);
});

test('does not claim a znode that another client created first', async () => {
  const before = creation('/theirs', 'mine');
  await callRoute(node.GET, 'GET', 'c', { query: { path: '/' } });
  await scene.client.create('/theirs', Buffer.from('theirs'), openAcl, 'persistent');
  const change = await losing('create2', node.POST, 'POST', before);
  expect([change.outcome, await takeBack(change), await valueOf('/theirs')]).toEqual([
    'failed',
    409,
    'theirs',
  ]);
});

test('recognises a quota set, change or delete with a lost response as applied', async () => {
  await scene.client.create('/limited', null, openAcl, 'persistent');
  const limits = { count: 5, bytes: null, countHard: null, bytesHard: null };
  for (const [op, body] of [
    ['multi', { limits, version: null }],
    ['setData', { limits: { ...limits, count: 6 }, version: 0 }],
    ['multi', { limits: null, version: 1 }],
  ] as const) {
    const { outcome, path, check } = await losing(op, quota.PUT, 'PUT', { path: '/limited', ...body });
    expect([outcome, path, check.found, check.why, check.path]).toEqual([
      'done',
      '/limited',
      'applied',
      'saved',
      '/limited',
    ]);
  }
});

test('the next session resolves a sequential create that was pending when the console stopped', async () => {
  const actor = { address: null, name: null, reason: null };
  const opened: number[] = [];
  for (const parent of ['/sent', '/unsent']) {
    await scene.client.create(parent, null, openAcl, 'persistent');
    const path = `${parent}/n-`;
    const createContext = await readCreateContext(scene.client, path, { isSequential: true });
    const intended = intendedOf(Buffer.from('x'), openAcl, createContext);
    const entry = { cluster: 'c', at: Date.now(), path, kind: 'create', actor, intended } as const;
    opened.push(journal().add({ ...entry, before: null, after: null }));
  }
  await scene.client.create('/sent/n-', Buffer.from('x'), openAcl, 'persistentSequential');
  await settleUnknownOutcomes('c', scene.client);
  const found = opened.map((id) => journal().get('c', id)!.row);
  expect(found.map(({ outcome, path }) => [outcome, path])).toEqual([
    ['done', '/sent/n-0000000000'],
    ['failed', '/unsent/n-'],
  ]);
});
