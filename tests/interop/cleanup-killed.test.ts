import { afterAll, beforeAll, expect, test } from 'vitest';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { cleanupOf, contentsOf, table } from '../support/cleanups';
import { connectTo } from '../support/connect';
import { apiCallerOf, startConsole, type RunningConsole } from '../support/console';
import { startInterceptor, type Interceptor } from '../support/intercept';
import { startMember, type Member } from '../support/member';
import { plant } from '../support/plant';
import { until } from '../support/wait';

// The console gets SIGKILL while a transaction of a large child is on its way. The member still applies it.
let member: Member;
let proxy: Interceptor;
let deck: RunningConsole;
let client: ZooKeeperClient;

beforeAll(async () => {
  member = await startMember('apache');
  proxy = await startInterceptor(member.port);
  client = connectTo(member.port);
  const config = `clusters:
  - { id: c, connect: '127.0.0.1:${proxy.port}', juteMaxBuffer: 16384, adminServer: false, metricsProvider: false }
`;
  deck = await startConsole({ config });
});
afterAll(async () => {
  await client?.close();
  await deck?.stop();
  await proxy?.stop();
  await member?.stop();
});

const ask = async (method: 'GET' | 'POST' | 'DELETE', resource: string, body?: object) =>
  (await apiCallerOf(deck, 'c')(method, resource, body)).body as JobView;

const settled = (id: string) =>
  until(
    'the job rests',
    async () => {
      const view = await ask('GET', `jobs/${id}`);
      return view.state === 'planning' || view.state === 'running' ? undefined : view;
    },
    60_000,
  );

/** Starts or resumes the job, and kills the console at its nth transaction with several znodes. */
async function runUntilKilled({ id, path }: JobView, number: number): Promise<JobView> {
  let left = number;
  const restarted = new Promise<void>((resolve) => {
    proxy.before = async ({ isTransaction, bytes }) => {
      if (isTransaction && bytes > 500 && (left -= 1) === 0) resolve(deck.killAndRestart());
    };
  });
  await ask('POST', `jobs/${id}`, { confirm: path.slice(1) });
  await restarted;
  return settled(id);
}

async function killedCleanup(root: string): Promise<JobView> {
  const planned = await settled((await ask('POST', 'jobs', await cleanupOf(root))).id);
  const killed = await runUntilKilled(planned, 3);
  expect(killed).toMatchObject({ state: 'interrupted', partialChild: `${root}/t` });
  return killed;
}

test('a resumed job finishes the child', async () => {
  await plant(client, table('/resumed/t', 800));
  const { id, items } = await killedCleanup('/resumed');
  await ask('POST', `jobs/${id}`, { confirm: 'resumed' });
  expect(await settled(id)).toMatchObject({ state: 'done', done: items, skipped: { children: 0 } });
  expect((await client.getChildren('/resumed')).value.children).toEqual([]);
});

test('a child that changed meanwhile is restored, even if the console is killed again', async () => {
  await plant(client, table('/used/t', 800));
  const before = await contentsOf(client, '/used');
  const killed = await killedCleanup('/used');
  await client.setData('/used/t/state', Buffer.from('busy'), -1);
  expect(await runUntilKilled(killed, 2)).toMatchObject({ state: 'interrupted', partialChild: '/used/t' });
  await ask('DELETE', `jobs/${killed.id}`);
  const listed = [{ path: '/used/t', why: 'value', znode: '/used/t/state' }];
  expect(await settled(killed.id)).toMatchObject({ state: 'cancelled', done: 0, skipped: { listed } });
  expect(await contentsOf(client, '/used')).toEqual({ ...before, '/used/t/state': 'busy 31' });
  const undo = await settled((await ask('POST', 'jobs', { kind: 'restore', job: killed.id })).id);
  expect(undo).toMatchObject({ state: 'planned', items: 0 });
});
