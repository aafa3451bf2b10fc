import { expect, test } from 'vitest';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import type { JobView } from '@/lib/api/jobs';
import { openAcl } from '@/lib/protocol/data';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { callRoute, cluster } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';
import { topmost } from '@/lib/data/subtree/roots';

// The cost of a plan grows linearly with the znodes that it reads, and the console serves other requests in the
// meantime.
const scene = serviceScene('large-plans', (port) => [cluster('c', [port])]);

/** Counts the string operations on paths (`startsWith` and `lastIndexOf`) during `work`. */
async function looksOf<T>(work: () => T | Promise<T>): Promise<{ looks: number; result: T }> {
  let looks = 0;
  const names = ['startsWith', 'lastIndexOf'] as const;
  const own = names.map((name) => String.prototype[name]);
  for (const [index, name] of names.entries()) {
    String.prototype[name] = function (this: string, ...args: [string, number?]) {
      looks += 1;
      return Reflect.apply(own[index]!, this, args) as unknown;
    } as never;
  }
  try {
    const result = await work();
    return { looks, result };
  } finally {
    for (const [index, name] of names.entries()) String.prototype[name] = own[index] as never;
  }
}

async function planMove(path: string): Promise<JobView> {
  const body = { kind: 'moveTree', from: { cluster: 'c', paths: [path] }, to: `${path}-new` } as const;
  const reply = await callRoute(jobs.POST, 'POST', 'c', { body });
  return until('it is planned', async () => {
    const view = (await callRoute(job.GET, 'GET', 'c', { params: { id: reply.body.id } })).body as JobView;
    return view.state === 'planning' ? undefined : view;
  });
}

async function looksOfMove(path: string, ephemerals: number): Promise<number> {
  await scene.client.create(path, null, openAcl, 'persistent');
  await scene.client.create(`${path}/plain`, null, openAcl, 'persistent');
  const names = Array.from({ length: ephemerals }, (_, index) => `${path}/e${index}`);
  await Promise.all(names.map((name) => scene.client.create(name, null, openAcl, 'ephemeral')));
  const { looks, result } = await looksOf(() => planMove(path));
  expect(result).toMatchObject({
    state: 'planned',
    ephemeralCount: ephemerals,
    leftCount: 1,
    left: [{ path, why: 'aboveStaying' }],
    ops: { create: 2, set: 0, acl: 0, delete: 1 },
  });
  return looks;
}

test('a move of four times as many ephemerals takes about four times as many steps', async () => {
  const few = await looksOfMove('/few', 500);
  const many = await looksOfMove('/many', 2_000);
  expect(many / few).toBeLessThan(6);
});

test('finds the topmost of many selected paths in linear time', async () => {
  const paths = Array.from({ length: 1_000 }, (_, index) => `/a/n${index}`);
  const { looks, result } = await looksOf(() => topmost([...paths, '/a/n7/below/it', '/a/n7', '/a/n70/x']));
  expect(result).toEqual(paths);
  expect(looks).toBeLessThan(3 * paths.length);
  expect(topmost(['/b', '/', '/a'])).toEqual(['/']);
});

test('a long loop yields to the event loop', async () => {
  let others = 0;
  const other = setInterval(() => (others += 1), 1);
  const turn = new TimeSlice();
  // The loop ends only if the interval callback gets to run, so the test does not depend on timing.
  while (others < 3) await turn.yieldIfDue();
  clearInterval(other);
  expect(others).toBe(3);
});
