import { expect, test } from 'vitest';
import { parseLastPage } from '@/components/layout/last-page';

const stored = (page: string, query: string) => JSON.stringify({ cluster: 'a b', page, query });

test('returns to a page with its remembered parameters, and to the present', () => {
  expect(parseLastPage(stored('tree', 'path=%2Fdubbo&at=5'))).toEqual({
    cluster: 'a b',
    address: '/c/a%20b/tree?path=%2Fdubbo',
  });
  expect(parseLastPage(stored('overview', ''))?.address).toBe('/c/a%20b/overview');
});

test.each([null, '', 'null', '[]', '{', stored('//example.org', '')])(
  'ignores the stored text %j',
  (text) => {
    expect(parseLastPage(text)).toBeNull();
  },
);
