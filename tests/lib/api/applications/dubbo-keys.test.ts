import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { interfaceIn, requestIn } from '@/components/layout/dubbo-errors';
import { keyTextOf, providersPathOf, serviceOfProviders } from '@/lib/api/applications/dubbo-keys';

// tests/lib/lenses/dubbo-calls has the messages of real consumers.

const stock = { name: 'com.example.StockService', version: '1.0.0', group: 'gray' };
const error = 'No provider available for the service gray/com.example.StockService:1.0.0';

test.each([
  [' gray/com.example.StockService:1.0.0\n', stock],
  ['com.example.StockService:1.0.0:gray', { ...stock, protocol: '' }],
  ['gray/com.example.StockService:1.0.0:tri', { ...stock, protocol: 'tri' }],
  ['com.example.StockService::', { ...stock, version: '', group: '' }],
  ['华东/com.example.StockService', { version: '', group: '华东' }],
  [`${error}.`, stock],
  [
    `2027-01-04 09:00:01 ERROR [main] a.Boot : ${error} from registry\r\n\tat org.apache.dubbo.Invoker(A.java:1)`,
    stock,
  ],
  [`{"message":"${error}\\n\\tat a.B"}`, stock],
  [
    `${error} from the url dubbo://h/x?application=cart&protocol=tri to h use dubbo version 3.3.4-beta`,
    { protocol: 'tri', application: 'cart', release: '3.3.4' },
  ],
  [`${error.replace('/', '\\/')} from`, stock],
  ['"gray/com.example.StockService:1.0.0",', stock],
  [`${error}，请检查服务是否启动`, stock],
  [`${error}\u001B[0m`, stock],
  [
    'for service a.Stock:${stock.version} on consumer 10.0.0.1 use',
    { version: '${stock.version}', host: '10.0.0.1' },
  ],
  [`${error} from the url consumer://h/x?provided-by=stock to`, { providedBy: 'stock' }],
  ['StockService:1.0.0', { name: 'StockService' }],
])('reads %j', (text, request) => expect(requestIn(text)).toMatchObject(request));

test.each([
  'com.example.StockService',
  '10.0.0.1:20880',
  'zk.example.com:2181',
  'config/app.properties',
  '/dubbo/com.example.StockService',
  'https://example.com/a.Page',
  'No provider available',
  'waiting for service discovery to start',
])('%s asks for nothing', (text) => expect(requestIn(text)).toBeNull());

test.each([
  'Forbid consumer 10.0.0.1 access service a.Stock from registry zk use dubbo version 2.5.3, Please',
  'Failed to check the status of the service a.Stock. No provider available',
  'No provider available for the service a.Stock',
])('%s names only the interface', (text) => {
  expect([requestIn(text), interfaceIn(text)]).toEqual([null, 'a.Stock']);
});

const settings = { seed: 116, numRuns: 500 };

test('a key and its path survive the round trip', async () => {
  const part = fc
    .stringMatching(/^[\w.,*-]{0,12}$/)
    .filter((text) => !text.endsWith('.') && !text.endsWith(','));
  const key = fc.record({
    name: fc.stringMatching(/^[a-z]{1,5}\.[A-Z][\w$]{0,9}$/),
    version: part,
    group: part,
  });
  await fc.assert(
    fc.property(key, fc.constantFrom('/', '/a/dubbo'), (one, root) => {
      expect(requestIn(`No provider available for the service ${keyTextOf(one)} from`)).toMatchObject(one);
      expect(serviceOfProviders(providersPathOf(root, one.name))).toEqual({ root, name: one.name });
    }),
    settings,
  );
});

test('any text gives a name that can be a znode, or nothing', async () => {
  const pieces = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.constantFrom(error.slice(0, 38), '/', ':', 'a.B', '..'),
  );
  await fc.assert(
    fc.property(fc.array(pieces), (parts) => {
      expect(requestIn(parts.join(''))?.name ?? 'none').toMatch(/^[^/.\s][^/\s]*$/);
    }),
    settings,
  );
});
