import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  parseStates,
  returnAddress,
  stateOf,
  withState,
  type PageState,
} from '@/components/layout/page-states';
import { withEdit, type ChartedKey } from '@/components/metrics/charted-keys';
import { foldersForUrl } from '@/components/tree/open-folders';
import { ancestorPaths } from '@/lib/protocol/path';

test.each([
  ['tree', 'path=%2Fa&at=5&tab=acl&open=%2Fb', 'path=%2Fa&tab=acl&open=%2Fb'],
  ['metrics', 'range=1h&to=5&at=4&zoom=1-2&selected=1-2&chart=latency', 'range=1h'],
  ['changes', 'q=db&from=5&change=7&job=j', 'q=db&from=5'],
  ['changes', 'q=db&from=5&to=6', 'q=db'],
  ['jobs', 'opened=j&cleanup=%2Fa', ''],
  ['locks', 'path=%2Fa&scan=s', 'path=%2Fa'],
  ['checks', 'path=%2Fa', ''],
  ['members', 'members=true&since=5&sort=lag', 'sort=lag'],
  ['watches', 'watch=%2Fa&path=%2Fb', ''],
  ['watches', 'selected=%2Fa&q=db&change=7', 'selected=%2Fa&q=db'],
  [
    'compare',
    'left=tree:a:/&right=tree:b:/&run=r&substitute=x',
    'left=tree%3Aa%3A%2F&right=tree%3Ab%3A%2F&form=true',
  ],
  ['compare', 'left=tree:a@5:/&right=upload:u::/', ''],
  ['tree', `q=${'x'.repeat(7_000)}`, ''],
] as const)('%s remembers only what stays true (%#)', (page, search, query) => {
  expect(stateOf(page, search)).toEqual({ page, query });
  expect(parseStates(JSON.stringify([{ page, query }]))).toEqual([{ page, query }]);
});

test.each(['{', '5', 'null', '[null]', '[{"page":"constructor"}]', '[{"page":"gone","query":""}]'])(
  'the stored text %s gives no state',
  (text) => expect(parseStates(text)).toEqual([]),
);

test('an entry returns to its last tab, each tab to its own state, and the current one to its start', () => {
  const locks: PageState = { page: 'locks', query: 'q=b' };
  const visits: PageState[] = [
    { page: 'sessions', query: 'q=old' },
    { page: 'sessions', query: 'q=a' },
    { page: 'sessions', query: 'view=hosts&sort=sent' },
    locks,
  ];
  const states = visits.reduce<readonly PageState[]>(withState, []);
  expect(states).toHaveLength(3);
  const entry = { page: 'sessions', isEntry: true } as const;
  expect(returnAddress('c', entry, states, null)).toBe('/c/c/locks?q=b');
  expect(returnAddress('c', entry, states, locks)).toBe('/c/c/sessions');
  expect(returnAddress('c', { page: 'sessions' }, states, locks)).toBe('/c/c/sessions?q=a');
  expect(returnAddress('c', { page: 'sessions', view: 'hosts' }, states, locks)).toMatch(/sort=sent$/);
  expect(returnAddress('c', { page: 'sessions', view: 'watches' }, states, locks)).toMatch(/\?view=watches$/);
});

test('an address lists at most 50 open folders, with the newest and with the ancestors of each', async () => {
  const path = fc
    .array(fc.constantFrom('a', 'b', 'c', 'd'), { minLength: 1, maxLength: 5 })
    .map((names) => `/${names.join('/')}`);
  await fc.assert(
    fc.property(fc.array(path, { minLength: 1, maxLength: 80, size: 'max' }), (paths) => {
      const opened = [...new Set(paths.flatMap((one) => [...ancestorPaths(one), one]))].filter(
        (one) => one !== '/',
      );
      const listed = foldersForUrl(opened, new Set(['/']));
      expect(listed).toHaveLength(Math.min(opened.length, 50));
      expect(listed).toContain(opened.at(-1));
      expect(
        listed.flatMap((one) => ancestorPaths(one)).filter((one) => one !== '/' && !listed.includes(one)),
      ).toEqual([]);
    }),
    { seed: 69, numRuns: 30 },
  );
});

test('an edit of a link’s charts changes only those charts among the user’s own', () => {
  const chart = (name: string, mode: ChartedKey['mode'] = 'value'): ChartedKey => ({ name, mode });
  const own = [chart('a'), chart('b')];
  expect(withEdit(own, [chart('x')], [chart('x'), chart('y')])).toEqual([...own, chart('y')]);
  expect(withEdit(own, [chart('b'), chart('x')], [chart('x')])).toEqual([chart('a')]);
  expect(withEdit(own, own, [chart('a', 'rate'), chart('b')])).toEqual([chart('a', 'rate'), chart('b')]);
});
