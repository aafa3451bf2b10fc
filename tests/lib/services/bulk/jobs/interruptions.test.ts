import { expect, test } from 'vitest';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as clusters from '@/app/api/clusters/route';
import type { JobView } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl } from '@/lib/protocol/data';
import { callRoute, cluster } from '../../../../support/console-host';
import { holdScan, holdTransaction } from '../../../../support/held-work';
import { serviceScenePerTest } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

// Jobs that are interrupted midway, on an in-process Zoodeck server.
/** The cluster whose configuration changes while a job runs. */
let settings: { -readonly [Key in keyof ClusterSettings]: ClusterSettings[Key] };
const scene = serviceScenePerTest('interruptions', (port, proxyPort) => {
  settings = { ...cluster('turning', [port]) };
  return [settings, cluster('lossy', [proxyPort], { sessionTimeoutMs: 4_000 })];
});

const children = 3_000;
async function makeTree(path: string): Promise<void> {
  await scene.client.create(path, null, openAcl, 'persistent');
  const names = Array.from({ length: children }, (_, index) => `${path}/n${index}`);
  await scene.client.multi(
    names.map((at) => ({ op: 'create', path: at, data: null, acl: [...openAcl], flags: 0 })),
  );
}

const read = async (of: string, id: string): Promise<JobView> =>
  (await callRoute(job.GET, 'GET', of, { params: { id } })).body;
const stop = (of: string, id: string) => callRoute(job.DELETE, 'DELETE', of, { params: { id } });
const run = (of: string, id: string, confirm: string) =>
  callRoute(job.POST, 'POST', of, { params: { id }, body: { confirm } });
const ended = (of: string, id: string, moving: string) =>
  until(
    `no longer ${moving}`,
    async () => {
      const view = await read(of, id);
      return view.state === moving ? undefined : view;
    },
    60_000,
  );
async function plan(of: string, path: string): Promise<string> {
  const { body } = await callRoute(jobs.POST, 'POST', of, { body: { kind: 'deleteTree', paths: [path] } });
  return body.id as string;
}
/** Starts a deletion, and calls `interrupt` just before its second transaction. */
async function begin(of: string, path: string, interrupt: () => void): Promise<string> {
  await makeTree(path);
  const id = await plan(of, path);
  await ended(of, id, 'planning');
  const release = await holdTransaction(of, 1, async () =>
    expect(await run(of, id, path.slice(1))).toMatchObject({ status: 200 }),
  );
  interrupt();
  release();
  return id;
}
const makeReadOnly = (): void => void (settings.readOnly = true);
const left = async (path: string) => (await scene.client.exists(path)).value?.numChildren ?? null;

test('a job that is cancelled during planning never runs', async () => {
  await makeTree('/read');
  let id = '';
  const release = await holdScan('turning', 100, async () => (id = await plan('turning', '/read')));
  await until('reading has begun', async () => ((await read('turning', id)).read > 0 ? true : undefined));
  await stop('turning', id);
  release();
  const stopped = await ended('turning', id, 'planning');
  expect(stopped).toMatchObject({ state: 'cancelled', resumable: false, done: 0 });
  expect(stopped.read).toBeLessThan(children);
  expect((await run('turning', id, 'read')).body).toMatchObject({ state: 'cancelled', done: 0 });
  expect(await left('/read')).toBe(children);
  expect((await callRoute(jobs.GET, 'GET', 'turning')).body.jobs).toEqual([]);
});

test('making a cluster read-only interrupts the job, which can be resumed afterwards', async () => {
  const id = await begin('turning', '/turn', makeReadOnly);
  try {
    const stopped = await ended('turning', id, 'running');
    expect(stopped).toMatchObject({
      state: 'interrupted',
      resumable: true,
      error: { code: 'READ_ONLY_CLUSTER' },
    });
    expect(await left('/turn')).toBe(children - stopped.done);
    expect((await run('turning', id, 'turn')).status).toBe(403);
  } finally {
    settings.readOnly = false;
  }
  expect((await run('turning', id, 'turn')).body.state).toBe('running');
  expect(await ended('turning', id, 'running')).toMatchObject({
    state: 'done',
    done: children + 1,
    error: null,
  });
  expect(await left('/turn')).toBeNull();
});

test('an interrupted job can be cancelled, and the journal records its progress', async () => {
  const id = await begin('turning', '/give', makeReadOnly);
  const stopped = await ended('turning', id, 'running');
  settings.readOnly = false;
  const underWay = async () =>
    (await callRoute(clusters.GET, 'GET', '')).body.clusters.find(
      ({ id: of }: { id: string }) => of === 'turning',
    )!.jobs;
  expect(await underWay()).toEqual({ running: 0, interrupted: 1, waiting: 0 });
  expect((await stop('turning', id)).body.state).toBe('cancelled');
  expect(await underWay()).toEqual({ running: 0, interrupted: 0, waiting: 0 });
  expect(await left('/give')).toBe(children - stopped.done);
  const { body } = await callRoute(changes.GET, 'GET', 'turning', { query: { path: '/give', below: '1' } });
  expect(body.changes).toMatchObject([
    {
      outcome: 'failed',
      code: 'STOPPED',
      items: stopped.done,
      message: `${stopped.done} of ${children + 1} znodes; cancelled.`,
    },
  ]);
});

test('an interrupted job is over after its undo, and cannot be resumed', async () => {
  const id = await begin('turning', '/back', makeReadOnly);
  await ended('turning', id, 'running');
  settings.readOnly = false;
  const undo = (await callRoute(jobs.POST, 'POST', 'turning', { body: { kind: 'restore', job: id } })).body
    .id;
  await ended('turning', undo, 'planning');
  await run('turning', undo, 'back');
  expect((await ended('turning', undo, 'running')).state).toBe('done');
  const over = { state: 'cancelled', isUndone: true, resumable: false };
  expect(await read('turning', id)).toMatchObject(over);
  expect((await run('turning', id, 'back')).body).toMatchObject(over);
  expect(await left('/back')).toBe(children);
});

test('continues on a new session after expiry, without losing or repeating operations', async () => {
  await callRoute(node.POST, 'POST', 'lossy', {
    body: { path: '/mark', data: null, mode: 'ephemeral', acl: null },
  });
  const id = await begin('lossy', '/expire', () => {
    scene.proxy.refuse(true);
    scene.proxy.cut();
  });
  await until('its session is over', async () =>
    (await scene.client.exists('/mark')).value === null ? true : undefined,
  );
  expect((await read('lossy', id)).state).toBe('running');
  scene.proxy.refuse(false);
  expect(await ended('lossy', id, 'running')).toMatchObject({
    state: 'done',
    done: children + 1,
    faultCount: 0,
  });
  expect(await left('/expire')).toBeNull();
  const { body } = await callRoute(changes.GET, 'GET', 'lossy', { query: { path: '/expire', below: '1' } });
  expect(body.changes).toMatchObject([{ outcome: 'done', items: children + 1 }]);
});
