import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fitPath, type Names } from '@/components/ui/fit-path';

const namesOf = (path: string): Names => path.slice(1).split('/');

function fitted(names: Names, others: readonly Names[], columns: number): string {
  const { parent, name } = fitPath(names, others, (text) => text.length <= columns);
  return parent + name;
}

test.each([
  ['/', [], 10, '/'],
  ['/config/billing/pool-size', [], 25, '/config/billing/pool-size'],
  ['/config/billing/pool-size', ['/config/checkout/pool-size'], 24, '/…/billing/pool-size'],
  ['/eu-west/config/billing/db', ['/us-east/config/billing/db'], 14, '/eu-west/…/db'],
  ['/dubbo/com.example.SettlementQueryService/providers', [], 36, '/…/…SettlementQueryService/providers'],
  ['/dubbo/internal/OrderService/providers', [], 32, '/dubbo/…/OrderService/providers'],
  [
    '/dubbo/com.example.order.api.CartService/providers',
    ['/dubbo/com.example.pay.api.RefundService/routers'],
    45,
    '/dubbo/c.e.order.a.CartService/providers',
  ],
  [
    '/config/billing/hikari.maximum-pool-size',
    ['/config/checkout/hikari.maximum-pool-size'],
    24,
    '/…/billing/hikari…l-size',
  ],
  [
    '/spring.datasource.primary.hikari.pool-size',
    ['/spring.datasource.replica.hikari.pool-size'],
    15,
    '/…p.h.pool-size',
  ],
])('fits %s among %j into %i columns', (path, others, columns, expected) => {
  expect(fitted(namesOf(path), others.map(namesOf), columns)).toBe(expected);
});

const name = fc.constantFrom('a', 'db', 'config', 'billing', 'checkout', 'providers');
const paths = fc.uniqueArray(fc.array(name, { minLength: 1, maxLength: 8 }), {
  minLength: 1,
  selector: String,
});
const columns = fc.integer({ min: 10, max: 80 });

test('a path is whole if it fits, and otherwise has its own names in order', async () => {
  const property = fc.property(paths, columns, (list, room) => {
    for (const names of list) {
      const whole = `/${names.join('/')}`;
      const shown = fitted(names, list, room);
      if (whole.length <= room) expect(shown).toBe(whole);
      else expect(whole).toMatch(new RegExp(`^${shown.replaceAll('…', '.+')}$`));
      // Only names that are already cut to four characters can overflow.
      if (shown.length > room) expect(shown).not.toMatch(/[^/]{5}/);
    }
  });
  await fc.assert(property);
});

test('paths that keep whole names never look the same', async () => {
  const property = fc.property(paths, columns, (list, room) => {
    const shown = list.map((names) => fitted(names, list, room)).filter((text) => !/\w…|…\w/.test(text));
    expect(new Set(shown).size).toBe(shown.length);
  });
  await fc.assert(property, { numRuns: 500 });
});

test('no omitted name would have fitted', async () => {
  const property = fc.property(paths, columns, (list, room) => {
    for (const shown of list.map((names) => fitted(names, list, room)))
      if (shown.includes('…')) expect(room - shown.length).toBeLessThanOrEqual('providers'.length);
  });
  await fc.assert(property);
});

test('two long names that differ in one place stay different', async () => {
  const part = fc.string({ unit: fc.constantFrom('a', 'b', '.', '😀'), maxLength: 60, size: 'max' });
  const property = fc.property(part, part, columns, (start, end, room) => {
    const list = [[`${start}1${end}`], [`${start}2${end}`]];
    const [one, other] = list.map((names) => fitted(names, list, room));
    expect(one).not.toBe(other);
    expect(one).not.toMatch(/\p{Surrogate}/u);
  });
  await fc.assert(property);
});
