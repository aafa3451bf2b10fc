import { expect, test } from 'vitest';
import { isFolder, isPlaceholderValue } from '@/lib/queries/folder-placeholder';

const service = '/dubbo/com.example.StockService';

test.each([
  [service, 4, '10.30.3.31', true],
  [service, 0, '10.30.3.31', true],
  [`${service}/providers`, 0, '10.30.3.31', true],
  [`${service}/routers`, 0, 'build-host-7', true],
  [`${service}/consumers`, 2, null, true],
  ['/dubbo/mapping', 0, 'fe80::1%eth0', true],
  ['/dubbo/metadata/com.example.StockService/provider', 1, '10.30.3.31', true],
  ['/services/gateway', 2, '10.30.3.31', true],
  [service, 4, 'owner=anna', false],
  [service, 4, null, false],
  [`${service}/providers`, 1, '{"a":1}', false],
  ['/dubbo/mapping/com.example.StockService', 0, 'mall-stock', false],
  ['/shop/db.host', 0, '10.30.3.31', false],
  ['/shop/config', 0, '10.30.3.31', false],
])('%s with %i children and the value %j has a placeholder: %s', (path, children, text, expected) => {
  const data = text === null ? null : btoa(text);
  expect(isFolder(path, children) && isPlaceholderValue(path, data, text?.length ?? 10)).toBe(expected);
});
