import { expect, test } from 'vitest';
import { pathPattern } from '@/lib/access/path-pattern';
import { reachOf } from '@/lib/access/roles';
import { sightOf } from '@/lib/access/sight';
import type { StatView } from '@/lib/api/common';
import type { ZnodeEvent, ZnodeEventKind } from '@/lib/api/live';
import { hiddenPlaces } from '@/lib/services/tree/live/event-places';
import { seenEvent, seenTargets } from '@/lib/services/tree/live/seen-events';

const sight = (...paths: readonly string[]) =>
  sightOf(
    reachOf([{ name: '', who: [], clusters: null, paths: paths.map(pathPattern), can: new Set(['read']) }]),
  );
const event = (kind: ZnodeEventKind, path: string): ZnodeEvent => ({
  ...{ kind, path, at: 0, zxid: '0x7', stat: {} as StatView, folded: 0, own: false },
});

test('of the way only names pass, and no news of a list with hidden children', () => {
  const orders = sight('/app/orders/**');
  const own = event('dataChanged', '/app/orders');
  expect(seenEvent(orders, own)).toBe(own);
  expect(seenEvent(orders, event('created', '/app'))).toMatchObject({ stat: null, zxid: null });
  for (const kind of ['dataChanged', 'aclChanged', 'childrenChanged'] as const)
    expect(seenEvent(orders, event(kind, '/app'))).toBe(null);
  expect(seenEvent(orders, event('created', '/app/other'))).toBe(null);
  expect(seenEvent(sight('/app'), event('childrenChanged', '/app'))).toBe(null);
  expect(seenEvent(sight('/app'), event('dataChanged', '/app'))).toMatchObject({ stat: null, zxid: '0x7' });
  expect(seenEvent(sight('/app/*/x'), event('childrenChanged', '/app'))).toMatchObject({ zxid: null });
});

test('a part is watched by what roles name in it', () => {
  const two = sight('/app/orders/**', '/app/bills');
  expect(seenTargets(two, { path: '/app', mode: 'node' }).map(({ path }) => path)).toEqual([
    '/app',
    '/app/orders',
    '/app/bills',
  ]);
  expect(seenTargets(two, { path: '/', mode: 'subtree' })).toEqual([
    { path: '/', mode: 'node' },
    { path: '/app', mode: 'node' },
    { path: '/app/orders', mode: 'subtree' },
    { path: '/app/bills', mode: 'node' },
  ]);
  expect(seenTargets(two, { path: '/other', mode: 'node' })).toEqual([]);
});

test('places of events are read back, and tell nothing of how many there were', () => {
  const places = hiddenPlaces();
  const [one, two] = [places.write(1), places.write(2)];
  expect([one, two].map(places.read)).toEqual([1, 2]);
  expect([hiddenPlaces().read(one), places.read('2'), places.read(`${one.slice(1)}0`)]).toEqual([
    null,
    null,
    null,
  ]);
});
