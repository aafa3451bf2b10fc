import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fitName } from '@/components/ui/fit-name';

const fitted = (name: string, rivals: readonly string[], columns: number, isCompact = false): string =>
  fitName(name, rivals, (text) => [...text].length <= columns, { isCompact });

const service = (module: string, name: string) => `com.example.mall.${module}.api.service.${name}Service`;
const query = service('order', 'OrderQuery');

test.each([
  [query, [], 52, query],
  [query, [], 45, 'c.e.mall.order.api.service.OrderQueryService'],
  [query, [service('pay', 'Refund')], 33, 'c.e.m.order.a.s.OrderQueryService'],
  [query, [service('pay', 'Refund')], 30, 'c.e.m.o.a.s.OrderQueryService'],
  [query, [], 18, '…OrderQueryService'],
  [query, [], 14, 'OrderQ…Service'],
  [service('order', 'Refund'), [service('open', 'Refund')], 26, '…m.order.a.s.RefundService'],
  [service('order', 'Refund'), [service('pay', 'Refund')], 20, '…o.a.s.RefundService'],
  [
    'com.example.v2.OrderService:1.0.0:gray.configurators',
    [],
    45,
    'c.e.v2.OrderService:1.0.0:gray.configurators',
  ],
  ['spring.datasource.hikari.maximum-pool-size', [], 30, 's.d.hikari.maximum-pool-size'],
  ['dubbo://10.20.1.11:20880 gray 1.1.0', [], 30, '10.20.1.11:20880 gray 1.1.0'],
  ['dubbo://10.20.1.11:20880 gray 1.1.0', [], 20, '10.20.1.11:20880…1.0'],
  // These have dots, but no package.
  ['192.168.100.211_orders_worker', [], 24, '192.16…211_orders_worker'],
  ['kafka-1.kafka-headless.middleware.svc.cluster.local', [], 40, 'kafka-1.kafka-headl…re.svc.cluster.local'],
  ['application-production.properties', [], 24, 'application…n.properties'],
  ['_c_51dc4f7d-0b3a-4c55-9d0e-lock-0000000012', [], 24, '_c_51dc4f7d…k-0000000012'],
  ['east-service-a-node-of-the-shop', ['east-service-b-node-of-the-shop'], 20, 'east-service-a-no…op'],
])('fits %s among %j into %i columns', (name, rivals, columns, expected) => {
  expect(fitted(name, rivals, columns)).toBe(expected);
});

test('the rows of a list lose all parts that they share', () => {
  const rivals = [service('item', 'Brand'), 'mapping', 'org.apache.dubbo.metadata.MetadataService'];
  expect(fitted(query, rivals, 50, true)).toBe('c.e.m.order.a.s.OrderQueryService');
});

test('a name that is no class loses only what it must, also in a list', () => {
  const topic = 'mall.order.payment-callback-retry.dead-letter.v1';
  expect(fitted(topic, [], 45, true)).toBe('m.order.payment-callback-retry.dead-letter.v1');
});

test('the part with a match stays whole', () => {
  const shown = fitName(query, [], (text) => text.length <= 40, { isCompact: true, keep: [[4, 11]] });
  expect(shown).toBe('c.example.m.o.a.s.OrderQueryService');
});

test('only a name whose difference no cut can show gets a checksum', () => {
  const [one, other] = ['1', '2'].map((middle) => `${'a'.repeat(30)}${middle}${'z'.repeat(30)}`) as [
    string,
    string,
  ];
  expect(fitted(one, [other], 20)).toMatch(/^a+…z+ #[\da-f]{6}$/);
  expect(fitted(one, [other], 40)).toMatch(/^a+…a+1z+$/);
});

const part = fc.constantFrom('a', 'api', 'app', 'o', 'order', 'open', 'orders', 'v1', 'v2', 'mall_pay');
const last = fc.constantFrom('Cart', 'RefundService', 'OrderRefundService', 'GoodsRefundService', '订单服务');
const dotted = fc
  .tuple(fc.array(part, { minLength: 2, maxLength: 6 }), last)
  .map((name) => name.flat().join('.'));
const other = fc.string({
  unit: fc.constantFrom('a', 'b', '.', '-', '😀'),
  minLength: 1,
  maxLength: 60,
  size: 'max',
});
const url = fc.tuple(fc.constantFrom('dubbo', 'tri'), other).map((parts) => parts.join('://'));
const columns = fc.integer({ min: 12, max: 60 });
/** Each row has its own room, because of its marks. */
const rows = fc.uniqueArray(fc.tuple(fc.oneof(dotted, dotted, other, url), columns), {
  selector: ([name]) => name,
  maxLength: 30,
  size: 'max',
});

test('siblings fit, have at most one ellipsis, and never look alike', async () => {
  const property = fc.property(rows, fc.boolean(), (list, isCompact) => {
    const names = list.map(([name]) => name);
    const shown = list.map(([name, room]) => {
      const text = fitted(name, names, room, isCompact);
      expect([...text].length).toBeLessThanOrEqual(room);
      expect(text).not.toMatch(/….*…|\p{Surrogate}/u);
      return text;
    });
    expect(shown.filter((text, at) => shown.indexOf(text) !== at)).toEqual([]);
  });
  await fc.assert(property, { numRuns: 300 });
});

test('a dotted name keeps its last part whole, and is cut only at its dots', async () => {
  const property = fc.property(fc.uniqueArray(dotted, { minLength: 1 }), columns, (names, room) => {
    for (const name of names) {
      const parts = name.split('.');
      // The longest that it can need: an ellipsis and a checksum.
      if (parts.at(-1)!.length + 9 > room) continue;
      const shown = fitted(name, names, room)
        .replace(/^…| #.*/g, '')
        .split('.')
        .reverse();
      expect(shown[0]).toBe(parts.at(-1));
      shown.forEach((text, at) => expect([parts.at(-1 - at), parts.at(-1 - at)![0]]).toContain(text));
    }
  });
  await fc.assert(property, { numRuns: 300 });
});
