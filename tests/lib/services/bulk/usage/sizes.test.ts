import { beforeAll, expect, test } from 'vitest';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as one from '@/app/api/clusters/[cluster]/sizes/[id]/route';
import * as sizes from '@/app/api/clusters/[cluster]/sizes/route';
import { fullVisibility } from '@/lib/access/visibility';
import type { SizesView } from '@/lib/api/sizes';
import { Measurement } from '@/lib/services/bulk/usage/measurements';
import { sizesResponse } from '@/lib/services/bulk/usage/sizes';
import { findCluster } from '@/lib/services/core/clusters/find';
import { callRoute, cluster } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

const scene = serviceScene('sizes', (port) => [cluster('c', [port], { readOnly: false })]);
beforeAll(async () => {
  for (const [path, data] of [
    ['/app', 'four'],
    ['/app/a', 'x'],
    ['/app/a/b', 'xyz'],
    ['/app/c', ''],
    ['/application', 'not below'],
  ] as const) {
    const body = { path, data: Buffer.from(data).toString('base64'), mode: 'persistent', acl: null } as const;
    await callRoute(node.POST, 'POST', 'c', { body });
  }
});

async function measure(path: string): Promise<SizesView> {
  const { id } = (await callRoute(sizes.POST, 'POST', 'c', { body: { path } })).body;
  return until('all is added up', async () => {
    const { body } = await callRoute(one.GET, 'GET', 'c', { params: { id } });
    return body.state === 'running' ? undefined : (body as SizesView);
  });
}

test('sums znodes and bytes for a path and for each child, and counts new ones separately', async () => {
  const app = await measure('/app');
  expect(app).toMatchObject({
    state: 'done',
    source: 'members',
    zxid: null,
    rest: null,
    total: { znodes: 4, bytes: 8, newZnodes: 4, newBytes: 8 },
    children: { a: { znodes: 2, bytes: 4 }, c: { znodes: 1, bytes: 0 } },
  });
  const root = await measure('/');
  expect(root.children.app).toEqual(app.total);
  expect(root.children.application).toMatchObject({ znodes: 1, bytes: 9 });
});

test('beyond 200,000 children, the largest are listed and the rest is summed up', async () => {
  const seen = { paths: ['/wide'], roots: ['/wide'], visibility: fullVisibility };
  const measurement = new Measurement(
    findCluster('c'),
    '/wide',
    seen,
    { source: 'members', zxid: null },
    Infinity,
  );
  const stat = (await scene.client.exists('/app/c')).value!;
  const znode = (path: string, more: object) => ({ path, readable: true, stat: { ...stat, ...more } });
  const { fold } = measurement;
  fold.add([
    znode('/wide', { numChildren: 200_001, dataLength: 5 }),
    znode('/wide/__proto__', { dataLength: 9 }),
  ]);
  for (let index = 1; index < 200_000; index += 1) fold.add([znode(`/wide/${index}`, { dataLength: 1 })]);
  expect(fold.snapshot().root.children).toHaveLength(200_000);
  fold.add([znode('/wide/last', { dataLength: 3 })]);
  measurement.state = 'done';
  const { total, children, rest }: SizesView = await (
    await sizesResponse(new Request('http://127.0.0.1/api'), measurement)
  ).json();
  expect(total).toMatchObject({ znodes: 200_002, bytes: 200_016 });
  expect(Object.keys(children)).toEqual(expect.arrayContaining(['__proto__', 'last']));
  expect(rest).toMatchObject({ children: 199_501, znodes: 199_501, bytes: 199_501 });
  expect(Object.keys(children)).toHaveLength(500);
});
