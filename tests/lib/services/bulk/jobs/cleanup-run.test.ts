import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { JobRun } from '@/lib/services/bulk/jobs/running/job-run';
import { readJob, reportOf } from '@/lib/services/bulk/jobs/lifecycle/read-jobs';
import { jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { findCluster } from '@/lib/services/core/clusters/find';
import { loadMonitorOf } from '@/lib/services/core/clusters/load-monitor';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import {
  cleanupOf,
  contentsOf,
  fixBatchSizes,
  journaledDeletes,
  raceCleanup,
  smallLimit,
  table,
} from '../../../../support/cleanups';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { startInterceptor, type Interceptor } from '../../../../support/intercept';
import { plant } from '../../../../support/plant';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';

// tests/interop/cleanup.test.ts has more seeds and cases, on Apache's server.
let dir: string;
let server: InProcessServer;
let proxy: Interceptor;
let host: ServicesHost;
let client: ZooKeeperClient;
let settings: { -readonly [Key in keyof ClusterSettings]: ClusterSettings[Key] };

beforeAll(async () => {
  dir = await tempDir('cleanup-run');
  server = await startInProcess(dir);
  proxy = await startInterceptor(server.port);
  settings = { ...cluster('c', [proxy.port], smallLimit) };
  host = startServices([settings, cluster('direct', [server.port])]);
  client = connectTo(server.port);
});
afterEach(() => {
  proxy.before = null;
  vi.restoreAllMocks();
});
afterAll(async () => {
  await client?.close();
  await host?.stop();
  await proxy?.stop();
  await server?.close();
  await removeDir(dir);
});

const childrenOf = async (path: string) => (await client.getChildren(path)).value.children.sort();

test('each child is whole or gone when another client interferes', async () => {
  fixBatchSizes();
  const { skipped } = await raceCleanup(client, proxy, { seed: 1, losses: 0 });
  expect(skipped!.children).toBeGreaterThan(0);
});

test('discarding an interrupted cleanup restores its partly deleted child', async () => {
  await plant(client, table('/discard/t', 70));
  const before = await contentsOf(client, '/discard');
  const planned = await plan(await cleanupOf('/discard'));
  proxy.before = async ({ isTransaction, bytes }) =>
    void (settings.readOnly ||= isTransaction && bytes > 1_000);
  const interrupted = await run(planned, 'discard');
  proxy.before = null;
  settings.readOnly = false;
  expect(interrupted).toMatchObject({ state: 'interrupted', partialChild: '/discard/t', resumable: true });
  expect(interrupted.done).toBeGreaterThan(0);
  await callRoute(job.DELETE, 'DELETE', 'c', { params: { id: planned.id } });
  const ended = await until('it has ended', () => {
    const view = readJob(findCluster('c'), planned.id);
    return view.state === 'running' ? undefined : view;
  });
  const listed = [{ why: 'stopped', restored: interrupted.done }];
  expect(ended).toMatchObject({ state: 'cancelled', done: 0, skipped: { listed } });
  expect(ended.partialChild).toBeUndefined();
  expect(await contentsOf(client, '/discard')).toEqual(before);
  expect(journalDatabase().prepare('SELECT count(*) AS count FROM savedZnodes').get()).toMatchObject({
    count: 0,
  });
});

test('a child is skipped if the plan has only a part of it', async () => {
  await plant(client, { '/part/t/a': '', '/part/t/b': '', '/part/other': '' });
  const planned = await plan(await cleanupOf('/part'));
  // The planner removes these items if /part/t/b changes between its two reads.
  const items = [...(await reportOf(findCluster('c'), planned.id))];
  const removed = items.filter(({ path }) => path === '/part/t' || path === '/part/t/b');
  jobs().store.items.remove(
    planned.id,
    removed.map(({ seq }) => seq),
  );
  const listed = [{ path: '/part/t', why: 'duringPlan' }];
  expect(await run(planned, 'part')).toMatchObject({ state: 'done', done: 1, skipped: { listed } });
  expect(await childrenOf('/part/t')).toEqual(['a', 'b']);
});

/** Removes what earlier releases did not store, and runs a chunk of 100 items as they did. */
async function beginAsEarlierRelease({ id }: JobView): Promise<void> {
  const { store } = jobs();
  journalDatabase()
    .prepare(
      `UPDATE jobItems SET args = json_remove(args, '$.cversion', '$.numChildren', '$.reads', '$.seenAcl') WHERE job = ?`,
    )
    .run(id);
  const record = store.get(id)!;
  const size = vi.spyOn(loadMonitorOf(findCluster(record.cluster)), 'transactionSize').mockResolvedValue(100);
  await new JobRun({
    job: record,
    store,
    clusterOf: findCluster,
    cancelled: () => store.counts(id).done > 0,
  }).run();
  size.mockRestore();
  store.put({ ...record, state: 'interrupted' });
}

test('a cleanup that an earlier release began is resumed, and skips changed children', async () => {
  await plant(client, { ...table('/earlier/t', 130), '/earlier/busy/a': '', '/earlier/busy/b': '' });
  const planned = await plan(await cleanupOf('/earlier'), 'direct');
  await beginAsEarlierRelease(planned);
  expect((await childrenOf('/earlier/t/parts')).length).toBeLessThan(130);
  await plant(client, { '/earlier/busy/lock': { owner: 1n } });
  const ended = await run(planned, 'earlier');
  expect(ended).toMatchObject({ state: 'done', done: planned.items - 3, skipped: { children: 1 } });
  expect([await childrenOf('/earlier'), await childrenOf('/earlier/busy')]).toEqual([
    ['busy'],
    ['a', 'b', 'lock'],
  ]);
  expect(journaledDeletes(ended)).toHaveLength(ended.done);
  const row = [...(await reportOf(findCluster('direct'), ended.id))].find(
    ({ path }) => path === '/earlier/busy/a',
  );
  const message = '/earlier/busy was skipped, because a child of /earlier/busy was created.';
  expect(row).toMatchObject({ state: 'skipped', code: 'SKIPPED', message });
});
