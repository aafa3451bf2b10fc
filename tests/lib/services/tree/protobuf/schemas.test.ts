import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { DELETE, GET, POST, PUT } from '@/app/api/clusters/[cluster]/protobuf/route';
import { protobufAt, schemasByPath } from '@/lib/services/tree/protobuf/schemas';
import { parseOne, requireParsed } from '@/lib/services/core/parser-pool/parse';
import { toBase64 } from '@/lib/data/values/bytes';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { moneyProto, orderBytes, ordersProto, shopFiles } from '../../../../support/protobuf';
import { removeDir, tempDir } from '../../../../support/temp';

let host: ServicesHost;
afterEach(() => host.stop());

const files = shopFiles.map(({ name, bytes }) => ({ name, data: toBase64(bytes) }));

test('uploaded files and path mappings apply until removed, also on a read-only cluster', async () => {
  const shop = cluster('shop', [1], { readOnly: true });
  host = startServices([shop]);
  const headers = { 'x-forwarded-user': 'ada' };
  const broken = await callRoute(POST, 'POST', 'shop', { body: { files: files.slice(0, 1) } });
  expect(broken).toMatchObject({
    status: 400,
    body: { error: { details: { faults: [expect.stringMatching(/^orders.proto, line 21: /)] } } },
  });
  const added = await callRoute(POST, 'POST', 'shop', { headers, body: { files } });
  expect(added.body.files).toHaveLength(3);
  expect(added.body.files[0]).toMatchObject({ added: { by: 'ada' }, faults: [] });

  await callRoute(PUT, 'PUT', 'shop', { body: { path: '/shop/orders', message: 'shop.v1.Order' } });
  expect(await protobufAt(shop, '/shop')).toBeNull();
  expect(await protobufAt(shop, '/shop/orders/17')).toMatchObject({ message: 'shop.v1.Order', fault: null });
  const { set, messageAt } = await schemasByPath(shop);
  const wanted = { text: 'state_paid', places: ['value'] as const, matchCase: false };
  const match = requireParsed(
    await parseOne(
      'search',
      { wanted, set },
      { path: '/shop/orders/17', data: orderBytes, message: messageAt('/shop/orders/17'), encoding: 'utf-8' },
    ),
    'it',
  );
  expect(match?.excerpt).toContain('"state": "STATE_PAID"');

  await callRoute(DELETE, 'DELETE', 'shop', { query: { name: 'money.proto' } });
  expect((await protobufAt(shop, '/shop/orders/17'))?.fault).toBe(
    'No file defines shop.v1.Order. orders.proto, line 21: common.Money is not defined. Add the files that it imports: common/money.proto.',
  );
  await callRoute(PUT, 'PUT', 'shop', { body: { path: '/shop/orders', message: null } });
  expect(await protobufAt(shop, '/shop/orders/17')).toBeNull();
});

test('loads configured files and folders, and a missing file does not affect the others', async () => {
  const folder = await tempDir('protobuf');
  mkdirSync(path.join(folder, 'protos', 'common'), { recursive: true });
  writeFileSync(path.join(folder, 'protos', 'orders.proto'), ordersProto);
  writeFileSync(path.join(folder, 'protos', 'common', 'money.proto'), moneyProto);
  const shop = cluster('shop', [1], {
    protobuf: {
      files: ['protos', 'gone.proto'].map((name) => ({ name, path: path.join(folder, name) })),
      messages: [{ path: '/', message: 'shop.v1.Order' }],
    },
  });
  host = startServices([shop]);
  expect(await protobufAt(shop, '/any')).toMatchObject({ message: 'shop.v1.Order', fault: null });
  const { body } = await callRoute(GET, 'GET', 'shop');
  expect(body.files).toMatchObject([
    { name: 'protos/common/money.proto', added: null, faults: [] },
    { name: 'protos/orders.proto', messages: ['shop.v1.Order', 'shop.v1.Order.Line'] },
    { name: 'gone.proto', faults: ['gone.proto: cannot be read (ENOENT)'] },
  ]);
  expect(host.warnings).toContain('protobufFile');
  await removeDir(folder);
});
