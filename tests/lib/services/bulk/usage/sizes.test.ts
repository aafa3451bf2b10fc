import { beforeAll, expect, test } from 'vitest';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as one from '@/app/api/clusters/[cluster]/sizes/[id]/route';
import * as sizes from '@/app/api/clusters/[cluster]/sizes/route';
import type { SizesView } from '@/lib/api/sizes';
import { callRoute, cluster } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';

serviceScene('sizes', (port) => [cluster('c', [port], { readOnly: false })]);
beforeAll(async () => {
  for (const [path, data] of [
    ['/app', 'four'],
    ['/app/a', 'x'],
    ['/app/a/b', 'xyz'],
    ['/app/c', ''],
    ['/application', 'not below'],
  ] as const) {
    const body = { path, data: Buffer.from(data).toString('base64'), mode: 'persistent', acl: null };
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

test('znodes and bytes are added up below a path and below each child, new ones apart', async () => {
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
