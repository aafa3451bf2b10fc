import * as fc from 'fast-check';
import { describe, expect, expectTypeOf, test } from 'vitest';
import type { SearchView } from '@/lib/api/searches';
import { api, apiKey, apiQuery, apiUrl, clusterApi, invalidate } from '@/lib/queries/api';
import { newQueryClient } from '@/lib/queries/client';
import type { Reply, Route } from '@/lib/queries/routes';
import { useRun } from '@/lib/queries/run';

const cluster = 'main';
const body = { path: '/', text: 'a', places: ['name'] } as const;

// `npm run typecheck` checks these tests: it fails if a marked line compiles. No request is sent.
describe('types', () => {
  test('a correct request compiles, and has the type of its reply', () => {
    const start = () => api('POST clusters/[cluster]/searches', { cluster, body });
    expectTypeOf(start).returns.resolves.toEqualTypeOf<SearchView>();
    const { queryKey } = apiQuery('GET clusters/[cluster]/searches/[id]', { cluster, id: '1' });
    expectTypeOf(newQueryClient().getQueryData(queryKey)).toEqualTypeOf<SearchView | undefined>();
  });

  test('a misspelled route, a wrong method and a wrong body do not compile', () => {
    expectTypeOf([
      // @ts-expect-error The route is misspelled.
      () => api('POST clusters/[cluster]/seaches', { cluster, body }),
      // @ts-expect-error The route has no PUT.
      () => api('PUT clusters/[cluster]/searches', { cluster, body }),
      // @ts-expect-error The text must be a string.
      () => api('POST clusters/[cluster]/searches', { cluster, body: { ...body, text: 1 } }),
      // @ts-expect-error The body has no such field.
      () => api('POST clusters/[cluster]/searches', { cluster, body: { ...body, matchcase: true } }),
      // @ts-expect-error The body is required.
      () => api('POST clusters/[cluster]/searches', { cluster }),
      // @ts-expect-error The route takes no body.
      () => api('DELETE clusters/[cluster]/searches/[id]', { cluster, id: '1', body }),
      // @ts-expect-error The same holds for the client of one cluster.
      () => clusterApi(cluster)('POST clusters/[cluster]/searches', { body: { ...body, text: 1 } }),
    ]).toBeArray();
  });

  test('wrong parameters, queries, keys and runs do not compile', () => {
    expectTypeOf([
      // @ts-expect-error The id is missing.
      () => api('GET clusters/[cluster]/searches/[id]', { cluster }),
      // @ts-expect-error The query is required.
      () => api('GET clusters/[cluster]/children', { cluster }),
      // @ts-expect-error The limit must be a number.
      () => api('GET clusters/[cluster]/children', { cluster, query: { path: '/', limit: 'all' } }),
      // @ts-expect-error The query has no such field.
      () => apiUrl('GET clusters/[cluster]/children', { cluster, query: { path: '/', limt: 1 } }),
      // @ts-expect-error Only a GET is a query.
      () => apiQuery('DELETE tokens/[id]', { id: '1' }),
      // @ts-expect-error The route is misspelled.
      () => invalidate(newQueryClient(), ['GET token']),
      // @ts-expect-error These routes are not those of a run.
      () => useRun('clusters/[cluster]/notes', cluster, null),
    ]).toBeArray();
  });

  test('no reply is untyped', () => {
    type Untyped = { [Name in Route]: unknown extends Reply<Name> ? Name : never }[Route];
    expectTypeOf<Untyped>().toBeNever();
  });
});

test('any text arrives unchanged in a parameter or a query', async () => {
  // A URL cannot hold a segment that consists only of dots.
  const text = fc.oneof(fc.string({ unit: 'grapheme' }), fc.string()).filter((one) => !/^\.{0,2}$/.test(one));
  await fc.assert(
    fc.property(text, text, text, (name, id, node) => {
      const url = apiUrl('GET clusters/[cluster]/comparisons/[id]/difference', {
        cluster: name,
        id,
        query: { node },
      });
      const { pathname, searchParams } = new URL(url, 'http://localhost');
      expect(pathname.split('/').map(decodeURIComponent)).toEqual([
        '',
        'api',
        'clusters',
        name,
        'comparisons',
        id,
        'difference',
      ]);
      expect([...searchParams]).toEqual([['node', node]]);
    }),
    { examples: [['[id]', '$&/..', 'a&b=c#d']] },
  );
});

test('omits undefined values from the query', () => {
  expect(apiUrl('GET clusters', { query: { id: undefined } })).toBe('/api/clusters');
});

test('a key has the cluster in second place, and a disabled query has a key of its own', () => {
  expect(apiKey('GET clusters/[cluster]/jobs/[id]', { cluster, id: '1' })[1]).toBe(cluster);
  expect(apiQuery('GET clusters', null).queryKey).not.toEqual(apiQuery('GET clusters', {}).queryKey);
});

test('invalidates only the given routes within the scope', async () => {
  const client = newQueryClient();
  const queries = {
    a: apiQuery('GET clusters/[cluster]/quota', { cluster, query: { path: '/a' } }),
    b: apiQuery('GET clusters/[cluster]/quota', { cluster, query: { path: '/b' } }),
    other: apiQuery('GET clusters/[cluster]/quota', { cluster: 'other', query: { path: '/a' } }),
    checks: apiQuery('GET clusters/[cluster]/checks', { cluster }, 'zh-CN'),
    clusters: apiQuery('GET clusters', { query: { limit: 1 } }),
  };
  for (const { queryKey } of Object.values(queries)) client.getQueryCache().build(client, { queryKey });
  const stale = () =>
    Object.entries(queries).flatMap(([name, { queryKey }]) =>
      client.getQueryState([...queryKey])?.isInvalidated ? name : [],
    );
  await invalidate(client, ['GET clusters/[cluster]/quota'], { cluster, query: { path: '/a' } });
  expect(stale()).toEqual(['a']);
  await invalidate(client, ['GET clusters/[cluster]/checks', 'GET clusters'], { cluster });
  expect(stale()).toEqual(['a', 'checks', 'clusters']);
  client.clear();
});
