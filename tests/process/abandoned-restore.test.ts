import fs from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import type { JobView } from '@/lib/api/jobs';
import { hourMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { permissions, type Acl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { abandonOverdueJobs, withoutDeadline } from '@/lib/services/bulk/jobs/lifecycle/abandon';
import { jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { digestId } from '@/lib/services/core/acls/digest';
import { startChild } from '../support/child';
import { callRoute } from '../support/console-host';
import { holdTransaction } from '../support/held-work';
import { exported, plan, run } from '../support/import-jobs';
import { root } from '../support/member';
import { makeQueue, worldAcl } from '../support/queue-trees';
import { superuserScene } from '../support/superuser-scene';
import { until } from '../support/wait';

/** A restore that does not finish leaves no temporary ACL entry behind. */
const scene = superuserScene('abandoned-restore');
const frozen = worldAcl(permissions.READ);
const owned = [...frozen, { scheme: 'digest', id: digestId('owner', 'secret'), perms: 31 }];
const aclAt = async (znode: string) => (await scene.client.getACL(znode)).value.acl;
const call = async (method: 'GET' | 'DELETE', { id, cluster }: JobView) =>
  (await callRoute(job[method], method, cluster, { params: { id } })).body as JobView;

async function source(name: string, acl: Acl[]): Promise<string> {
  await makeQueue(scene.client, `/${name}`, 1_500, 1_500);
  await scene.client.setACL(`/${name}`, acl, -1);
  return `/${name}`;
}

async function stoppedCopy(from: string, cluster = 'c'): Promise<JobView> {
  const to = `${from}-copy`;
  const planned = await plan(
    { kind: 'copyTree', from: { cluster: 'root', paths: [from] }, to, into: false, includeAcls: true },
    cluster,
  );
  const [stopped] = await Promise.all([
    run(planned),
    holdTransaction(cluster, 0, () => Promise.resolve()).then((release) =>
      call('DELETE', planned).finally(release),
    ),
  ]);
  return stopped;
}

async function sweepAfter(ms: number): Promise<void> {
  const now = clock.now.bind(clock);
  using _later = vi.spyOn(clock, 'now').mockImplementation(() => now() + ms);
  await abandonOverdueJobs();
}

test('discarding a stopped job sets the final ACL, and ends the job for good', async () => {
  const stopped = await stoppedCopy(await source('discarded', frozen));
  expect(stopped).toMatchObject({ resumable: true, abandonAt: expect.any(Number) });
  expect(await aclAt('/discarded-copy')).toHaveLength(2);
  const discarded = await call('DELETE', stopped);
  expect(discarded).toMatchObject({ state: 'cancelled', resumable: false, isAbandoned: true, faults: [] });
  expect([discarded.abandonAt, await aclAt('/discarded-copy')]).toEqual([undefined, frozen]);
});

test('a job that a crash has interrupted can be resumed for a day, and is then closed', async () => {
  const stopped = await stoppedCopy(await source('crashed', frozen));
  jobs().store.put({ ...withoutDeadline(jobs().store.get(stopped.id)!), state: 'interrupted' });
  await sweepAfter(0);
  await sweepAfter(23 * hourMs);
  expect([(await call('GET', stopped)).resumable, (await aclAt('/crashed-copy')).length]).toEqual([true, 2]);
  await sweepAfter(25 * hourMs);
  expect([(await call('GET', stopped)).resumable, await aclAt('/crashed-copy')]).toEqual([false, frozen]);
});

test('a resumed job has no deadline', async () => {
  const done = await run(await stoppedCopy(await source('resumed', frozen)));
  expect([done.state, done.abandonAt, done.isAbandoned]).toEqual(['done', undefined, undefined]);
});

test('an ACL that another client has set, and the parent of a later job, stay as they are', async () => {
  const changed = await stoppedCopy(await source('changed', frozen));
  await scene.client.setACL('/changed-copy', owned, -1);
  expect(await call('DELETE', changed)).toMatchObject({ isAbandoned: true, faults: [] });
  expect(await aclAt('/changed-copy')).toEqual(owned);

  const first = await stoppedCopy(await source('again', frozen));
  const { children } = (await scene.client.getChildren('/again-copy')).value;
  const copied = [...children.map((name) => `/again-copy/${name}`), '/again-copy'];
  await scene.client.multi(copied.map((znode) => ({ op: 'delete', path: znode, version: -1 })));
  const second = await stoppedCopy('/again');
  expect(await call('DELETE', first)).toMatchObject({ isAbandoned: true });
  expect(await run(second)).toMatchObject({ state: 'done', faults: [] });
});

test('a stop leaves no entry for everyone', async () => {
  scene.proxy.refuseOps([ops.whoAmI.code]);
  onTestFinished(() => scene.proxy.refuseOps([]));
  const stopped = await stoppedCopy(await source('open', frozen), 'lossy');
  expect(stopped.temporaryAcls?.opensToAnyone).toBe(true);
  await until('the job is closed', async () => (await call('GET', stopped)).isAbandoned);
  expect(await aclAt('/open-copy')).toEqual(frozen);
});

test.each([
  ['owned', owned, [], 'was removed from /owned-copy'],
  ['anyone', frozen, [ops.whoAmI.code], 'was removed from /anyone-copy'],
  ['frozen', frozen, [], 'stays on /frozen-copy'],
])(
  'an interrupted zkData closes a parent, unless nobody could finish it: %s',
  async (name, acl, refused, text) => {
    const file = path.join(scene.dir, name);
    const to = `/${name}-copy`;
    fs.writeFileSync(file, await exported(await source(name, acl), 'backup', 'root'));
    scene.proxy.refuseOps(refused);
    onTestFinished(() => scene.proxy.refuseOps([]));
    const restore = (pace: number) =>
      startChild(path.join(root, 'server/bin/zkData'), [
        ...`restore ${file} --to ${to} --acls --pace ${pace}`.split(' '),
        `--server=127.0.0.1:${scene.proxy.port}`,
      ]);
    const child = restore(1_000);
    await until('the parent exists', async () => (await scene.client.exists(to)).value ?? undefined);
    expect(await child.stop(30_000)).toBe('SIGTERM');
    expect(child.output()).toContain(text);
    if (name === 'frozen') expect(await restore(1_000_000).exited).toBe(0);
    expect(await aclAt(to)).toEqual(acl);
  },
);
