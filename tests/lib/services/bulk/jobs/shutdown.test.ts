import { expect, test } from 'vitest';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import type { JobView } from '@/lib/api/jobs';
import { consoleHost } from '@/lib/config/host';
import { openAcl } from '@/lib/protocol/data';
import { jobs as registry } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { callRoute, cluster } from '../../../../support/console-host';
import { holdTransaction } from '../../../../support/held-work';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

const scene = serviceScene('job-shutdown', (port) => [cluster('c', [port])]);

test('a shutdown stores a running job as interrupted, with exactly the changes that it made', async () => {
  const children = 3_000;
  await scene.client.create('/tree', null, openAcl, 'persistent');
  const paths = Array.from({ length: children }, (_, index) => `/tree/n${index}`);
  await scene.client.multi(
    paths.map((path) => ({ op: 'create', path, data: null, acl: [...openAcl], flags: 0 })),
  );
  const planned = await callRoute(jobs.POST, 'POST', 'c', { body: { kind: 'deleteTree', paths: ['/tree'] } });
  const params = { id: planned.body.id as string };
  const read = async (): Promise<JobView> => (await callRoute(job.GET, 'GET', 'c', { params })).body;
  await until('the job is planned', async () => (await read()).state === 'planned' || undefined);
  const release = await holdTransaction('c', 1, () =>
    callRoute(job.POST, 'POST', 'c', { params, body: { confirm: 'tree' } }),
  );
  const active = registry().busy.get(params.id)!;

  const stopping = consoleHost().stopHooks.run();
  await until('the job is asked to stop', () => active.isStopRequested || undefined);
  release();
  expect(await stopping).toEqual([]);

  const left = (await scene.client.exists('/tree')).value!.numChildren;
  expect(await read()).toMatchObject({ state: 'interrupted', resumable: true, done: children - left });
});
