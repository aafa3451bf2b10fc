import { expect, test } from 'vitest';
import * as auditRoute from '@/app/api/audit/route';
import * as adviceRoute from '@/app/api/clusters/[cluster]/jobs/[id]/advice/route';
import * as itemRoute from '@/app/api/clusters/[cluster]/jobs/[id]/items/[seq]/route';
import * as itemsRoute from '@/app/api/clusters/[cluster]/jobs/[id]/items/route';
import * as planRoute from '@/app/api/clusters/[cluster]/jobs/[id]/plan/route';
import * as jobRoute from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobsRoute from '@/app/api/clusters/[cluster]/jobs/route';
import type { ComparisonView } from '@/lib/api/comparisons';
import type { JobView } from '@/lib/api/jobs';
import { compare, linesOf, listed, shown, tree, withRules } from '../../../../support/comparisons';
import { callRoute, cluster } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

/** Compares and syncs values that are masked on both sides, or on one. Only Ann has `reveal`. */

const scene = serviceScene(
  'compare-masked',
  (port) => [cluster('a', [port])],
  rulesWith(
    [
      { name: 'sre', who: ['user:ann'], can: ['all'] },
      { name: 'editors', who: ['user:bob'], can: ['read', 'edit', 'jobs'] },
    ],
    { masked: [{ paths: ['/masked/*/*'] }] },
  ),
);
const ann = asUser('ann');
const bob = asUser('bob');

async function sidesOf(from: string, to: string) {
  await plant(scene.client, {
    [`${from}/same`]: 'hush-same',
    [`${from}/db`]: '{"password":"hush-left","url":"dev-db"}',
    [`${from}/new`]: 'hush-new dev-db',
    [`${to}/same`]: 'hush-same',
    [`${to}/db`]: '{"password":"hush-right","url":"old"}',
  });
  return { left: tree('a', from), right: tree('a', to), substitute: ['dev-db=prod-db'] };
}

/** The replies as text, with their values decoded. */
const textOf = (replies: unknown): string =>
  JSON.stringify(replies, (key, value: unknown) =>
    key === 'data' && typeof value === 'string' ? atob(value) : value,
  );

async function repliesOf(view: ComparisonView, headers: typeof ann): Promise<string> {
  const rows = await listed(view, { preview: 1 }, headers);
  return textOf([view, rows, await Promise.all(rows.map(({ path }) => shown(view, path, headers)))]);
}

const settled = (id: string, headers: typeof ann): Promise<JobView> =>
  until('the job rests', async () => {
    const view = (await callRoute(jobRoute.GET, 'GET', 'a', { params: { id }, headers })).body as JobView;
    return ['planning', 'running'].includes(view.state) ? undefined : view;
  });

async function planned({ id, right }: ComparisonView, headers: typeof ann): Promise<JobView> {
  const { body } = await callRoute(jobsRoute.POST, 'POST', 'a', {
    body: { kind: 'bringOver', path: right.side.path, comparison: id, lists: ['left', 'different'] },
    headers,
  });
  return settled(body.id, headers);
}

async function reviewOf({ id }: JobView, headers: typeof ann): Promise<string> {
  const { body } = await callRoute(itemsRoute.GET, 'GET', 'a', { params: { id }, headers });
  const details = body.items.map(({ seq }) =>
    callRoute(itemRoute.GET, 'GET', 'a', { params: { id, seq: String(seq) }, headers }),
  );
  expect(details).toHaveLength(2);
  const advice = await callRoute(adviceRoute.GET, 'GET', 'a', { params: { id }, headers });
  expect(advice.status).toBe(200);
  return textOf([body, advice.body, (await Promise.all(details)).map((one) => one.body)]);
}

const cases = [
  { masked: 'both sides', from: '/masked/a', to: '/masked/b', unmaskedCount: undefined },
  { masked: 'the source', from: '/masked/c', to: '/open/d', unmaskedCount: 2 },
  { masked: 'the target', from: '/open/e', to: '/masked/f', unmaskedCount: undefined },
];

test.each(cases)(
  'with reveal, syncs values masked on $masked without showing them',
  async ({ from, to, unmaskedCount }) => {
    const view = await compare(await sidesOf(from, to), ann);
    expect(linesOf(await listed(view, {}, ann))).toEqual(['different /db: value', 'left /new']);
    expect(view.counts).toMatchObject({ equal: 2, unread: 0 });
    expect(await repliesOf(view, ann)).not.toMatch(/hush|"dataHash":"/);
    expect(await listed(view, {}, bob)).toBe(undefined);
    const audit = await callRoute(auditRoute.GET, 'GET', 'a', { query: { format: 'json' }, headers: ann });
    expect(audit.body.lines).toContainEqual(
      expect.objectContaining({ act: 'reveal', who: 'user:ann', details: { comparison: view.id } }),
    );

    const job = await planned(view, ann);
    const params = { id: job.id };
    expect([job.items, job.unmaskedCount]).toEqual([2, unmaskedCount]);
    for (const headers of [ann, bob]) expect(await reviewOf(job, headers)).not.toMatch(/hush|prod-db/);
    expect((await callRoute(planRoute.GET, 'GET', 'a', { params, headers: bob })).status).toBe(403);
    if (unmaskedCount !== undefined) {
      const { id } = await planned(view, ann);
      const refused = await callRoute(jobRoute.POST, 'POST', 'a', { params: { id }, body: {}, headers: bob });
      expect(refused.body.error).toMatchObject({ code: 'FORBIDDEN', details: { right: 'reveal' } });
      expect(await settled(id, bob)).toMatchObject({ state: 'planned', done: 0 });
    }
    await callRoute(jobRoute.POST, 'POST', 'a', {
      params,
      body: { allowUnmasking: unmaskedCount !== undefined },
      headers: ann,
    });
    expect((await settled(job.id, ann)).state).toBe('done');
    expect(String((await scene.client.getData(`${to}/new`)).value.data)).toBe('hush-new prod-db');
    expect(await reviewOf(job, bob)).not.toMatch(/hush|prod-db/);
  },
);

test.each(cases)(
  'without reveal, a right guess about $masked looks like a wrong one',
  async ({ from, to }) => {
    const view = await compare(await sidesOf(`${from}2`, `${to}2`), bob);
    expect(await listed(view, { is: 'unread' }, bob)).toMatchObject([
      { path: '/db', why: 'masked' },
      { path: '/same', why: 'masked' },
    ]);
    expect(view.counts).toMatchObject({ different: 0, unread: 2, masked: 2 });
    const guessing = async (guess: string) => {
      const rules = { substitute: [`hush-left=${guess}`, 'dev-db=old'], ignore: [`/db#$.${guess}`] };
      const guessed = await withRules(view, rules, bob);
      return (await repliesOf(guessed, bob)).replaceAll(guess, '').replaceAll('hush-left=', '');
    };
    const right = await guessing('hush-right');
    expect(right).not.toContain('hush');
    expect([await guessing('hush-wrong'), await guessing('password')]).toEqual([right, right]);
  },
);
