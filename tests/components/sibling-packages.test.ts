import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { groupBy } from '@/lib/base/group-by';
import { packageShortener } from '@/components/tree/sibling-packages';

function shown(names: readonly string[], columns: number, match = ''): (string | undefined)[] {
  const shorten = packageShortener(names, columns);
  return names.map((name) => shorten(name, match));
}

const services = ['pay.api.PaymentQueryService', 'pay.api.Refund', 'user.api.Login'].map(
  (end) => `com.example.mall.${end}`,
);

test.each([
  [44, '', services],
  [43, '', ['c.e.m.pay.a.PaymentQueryService', 'c.e.m.pay.a.Refund', 'c.e.m.user.a.Login']],
  [30, '', ['c.e.m.p.a.PaymentQueryService', 'c.e.m.p.a.Refund', 'c.e.m.user.a.Login']],
  [40, 'mall', ['c.e.mall.pay.a.PaymentQueryService', 'c.e.mall.pay.a.Refund', 'c.e.mall.user.a.Login']],
  // A class that cannot fit does not cost the others their package.
  [19, '', [undefined, 'c.e.m.pay.a.Refund', 'c.e.m.user.a.Login']],
])('shortens siblings to %i columns with the filter %j', (columns, match, expected) => {
  expect(shown(services, columns, match)).toEqual(expected);
});

test('the part in which two packages differ is cut for all classes if one needs the room', () => {
  const names = ['service.api.Cart', 'service.api.OrderStatistics', 'sync.api.Cart'].map(
    (end) => `com.example.order.${end}`,
  );
  expect(shown(names, 26).slice(0, 2)).toEqual(['…service.a.Cart', '…service.a.OrderStatistics']);
  expect(shown(names, 25).slice(0, 2)).toEqual(['…ser.a.Cart', '…ser.a.OrderStatistics']);
});

test('leaves other names alone', () => {
  expect(shown(['mapping', 'spring.datasource.hikari.pool', '10.0.0.1'], 5)).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

const part = fc.constantFrom('a', 'api', 'app', 'o', 'order', 'open', 'opera', 'orders', 'v1');
const last = fc.constantFrom('Cart', 'RefundService', 'OrderRefundQueryService');
const className = fc
  .tuple(fc.array(part, { minLength: 2, maxLength: 4 }), last)
  .map((name) => name.flat().join('.'));
const packageOf = (name: string): string => name.replace(/[A-Z].*/, '');

test('a package has one form, and the names fit and never look alike', async () => {
  const names = fc.uniqueArray(className, { maxLength: 60, size: 'max' });
  const property = fc.property(names, fc.integer({ min: 10, max: 50 }), (list, columns) => {
    const pairs = shown(list, columns).flatMap((short, at) =>
      short === undefined ? [] : [{ short, name: list[at]! }],
    );
    for (const own of groupBy(pairs, ({ name }) => packageOf(name)).values())
      expect(new Set(own.map(({ short }) => packageOf(short))).size).toBe(1);
    expect(pairs.filter(({ short }) => short.length > columns)).toEqual([]);
    expect(new Set(pairs.map(({ short }) => short)).size).toBe(pairs.length);
  });
  await fc.assert(property, { numRuns: 300 });
});
