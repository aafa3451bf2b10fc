import { expect, test } from 'vitest';
import * as values from '@/app/api/clusters/[cluster]/values/route';
import { listedValueBytesMax } from '@/lib/api/limits';
import type { ListedValue } from '@/lib/api/znodes';
import { openAcl, permissions } from '@/lib/protocol/data';
import { callRoute, cluster } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';

// tests/lib/services/core/access/hidden-names.test.ts covers roles and masks.
const scene = serviceScene('values', (port) => [cluster('c', [port])]);

test('returns short values, distinguishes null from empty, and says why it omits the others', async () => {
  const longest = Buffer.alloc(listedValueBytesMax, 0xff);
  const stored = { '/null': null, '/empty': Buffer.alloc(0), '/longest': longest };
  for (const [path, data] of Object.entries({ ...stored, '/long': Buffer.alloc(longest.length + 1) }))
    await scene.client.create(path, data, openAcl, 'persistent');
  await scene.client.create('/closed', longest, [{ ...openAcl[0]!, perms: permissions.ADMIN }], 'persistent');
  const paths = [...Object.keys(stored), '/long', '/closed', '/missing'];
  const { body } = await callRoute(values.POST, 'POST', 'c', { body: { paths } });
  const found = (body.values as ListedValue[]).map(
    ({ node, fault }) => fault?.code ?? node!.dataOmitted ?? node!.data,
  );
  expect(found).toEqual([null, '', longest.toString('base64'), 'tooLarge', 'noAuth', 'NO_NODE']);
});
