import { beforeAll, expect, test } from 'vitest';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import { jobKindOf, jobKinds, type JobKind } from '@/lib/api/job-kinds';
import type { JobRequestOf, JobView } from '@/lib/api/jobs';
import { jobs as english } from '@/lib/i18n/en/jobs';
import { jobs as chinese } from '@/lib/i18n/zh-CN/jobs';
import { openAcl } from '@/lib/protocol/data';
import { isWithin } from '@/lib/protocol/path';
import { plannerOf } from '@/lib/services/bulk/jobs/planners/planners';
import { asActor, backgroundActor } from '@/lib/services/core/access/actor';
import { findCluster } from '@/lib/services/core/clusters/find';
import { callRoute, cluster } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

// A kind's row in the table, its planner and its texts must agree in ways that their types cannot express.

const roles = [
  { name: 'readers', who: ['*'], can: ['read'] },
  { name: 'operators', who: ['group:sre'], can: ['all'] },
];
const scene = serviceScene('planners', (port) => [cluster('c', [port])], loginWith(roles));
const operator = asUser('olga', 'sre');

let finishedJob: string;
const copy = { from: { cluster: 'c', paths: ['/app/a', '/app/b'] }, to: '/other', into: true };
const requests: { readonly [Kind in JobKind]: () => Omit<JobRequestOf<Kind>, 'kind'> } = {
  deleteTree: () => ({ paths: ['/app/a', '/app/b'] }),
  aclTree: () => ({ paths: ['/app'], acl: [{ scheme: 'world', id: 'anyone', permissions: ['READ'] }] }),
  aclChange: () => ({ paths: ['/app'], grant: [{ scheme: 'sasl', id: 'app', permissions: ['READ'] }] }),
  copyTree: () => copy,
  moveTree: () => copy,
  import: () => ({ path: '/app', file: '', keepTop: false, overwrite: false, prune: false }),
  restore: () => ({ job: finishedJob }),
  undoChanges: () => ({ path: '/app', from: 5 }),
  replaceText: () => ({
    text: 'a',
    syntax: 'text',
    matchCase: false,
    replacement: 'b',
    znodes: [{ path: '/app/a', version: 0 }],
  }),
  bringOver: () => ({ path: '/app', comparison: 'id', lists: [], paths: [] }),
  change: () => ({ change: { op: 'set', path: '/app', data: null, version: 0 } }),
  setValues: () => ({ values: [{ path: '/app/a', data: null, version: 0 }] }),
  deleteChildren: () => ({ path: '/app' }),
};
const requestOf = (kind: JobKind) => ({ kind, ...requests[kind]() }) as JobRequestOf<JobKind>;

const reached = (id: string, state: JobView['state']) =>
  until(`the job is ${state}`, async () => {
    const { body } = await callRoute(job.GET, 'GET', 'c', { headers: operator, params: { id } });
    return body.state === state ? true : undefined;
  });

beforeAll(async () => {
  await scene.client.create('/gone', null, openAcl, 'persistent');
  const body = { kind: 'deleteTree', paths: ['/gone'] } as const;
  const { id } = (await callRoute(jobs.POST, 'POST', 'c', { headers: operator, body })).body as JobView;
  await reached(id, 'planned');
  await callRoute(job.POST, 'POST', 'c', { headers: operator, params: { id }, body: { confirm: 'gone' } });
  await reached(id, 'done');
  finishedJob = id;
});

const neededBy = (kind: JobKind) =>
  asActor(backgroundActor, () => plannerOf(kind).needs(findCluster('c'), requestOf(kind)));

test.each(jobKinds)('a user who may only read cannot request %s', async (kind) => {
  const reply = await callRoute(jobs.POST, 'POST', 'c', { headers: asUser('rita'), body: requestOf(kind) });
  expect([reply.status, reply.body.error!.code]).toEqual([403, 'FORBIDDEN']);
});

test.each(jobKinds)('a request for %s needs the permission that running it needs', (kind) => {
  const { access } = jobKindOf(kind);
  const changed = neededBy(kind).filter(({ isSource }) => isSource !== true);
  expect(changed).not.toEqual([]);
  for (const { permissions } of changed)
    expect(permissions).toContain(access === 'singleChange' ? 'edit' : access);
});

test.each(jobKinds)('the permissions of %s are checked in all its roots', (kind) => {
  const checked = neededBy(kind).flatMap(({ paths, isSource }) => (isSource === true ? [] : paths));
  const roots = plannerOf(kind).roots(requestOf(kind));
  expect(roots).not.toEqual([]);
  expect(roots.filter((root) => !checked.some((path) => isWithin(root, path)))).toEqual([]);
});

test.each(jobKinds)('the planner of %s records a source exactly if its row has one', (kind) => {
  const { source } = jobKindOf(kind);
  const facts = plannerOf(kind).facts?.(findCluster('c'), requestOf(kind));
  expect({
    hasSource: (facts?.copy ?? null) !== null,
    isKept: neededBy(kind).some(({ isSource }) => isSource === true),
  }).toEqual({ hasSource: source !== null, isKept: source === 'kept' });
});

test('the title of an undo names each kind of job, except those that are undos themselves', () => {
  for (const { undone } of [english, chinese])
    expect(jobKinds.filter((kind) => !undone.entry.includes(` ${kind} {`))).toEqual([
      'restore',
      'undoChanges',
    ]);
});
