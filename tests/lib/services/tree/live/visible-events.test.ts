import { expect, test } from 'vitest';
import { pathPattern } from '@/lib/access/path-pattern';
import { permissionsOfRoles } from '@/lib/access/roles';
import { visibilityOf } from '@/lib/access/visibility';
import type { StatView } from '@/lib/api/common';
import type { ZnodeEvent, ZnodeEventKind } from '@/lib/api/live';
import { encryptedEventIds } from '@/lib/services/tree/live/event-ids';
import { visibleEvent, visibleTargets } from '@/lib/services/tree/live/visible-events';

const visibility = (...paths: readonly string[]) =>
  visibilityOf(
    permissionsOfRoles([
      { name: '', who: [], clusters: null, paths: paths.map(pathPattern), can: new Set(['read']) },
    ]),
  );
const event = (kind: ZnodeEventKind, path: string): ZnodeEvent => ({
  kind,
  path,
  at: 0,
  zxid: '0x7',
  stat: {} as StatView,
  folded: 0,
  own: false,
});

test('exposes only names for ancestors, and no events for a list with hidden children', () => {
  const orders = visibility('/app/orders/**');
  const own = event('dataChanged', '/app/orders');
  expect(visibleEvent(orders, own)).toBe(own);
  expect(visibleEvent(orders, event('created', '/app'))).toMatchObject({ stat: null, zxid: null });
  for (const kind of ['dataChanged', 'aclChanged', 'childrenChanged'] as const)
    expect(visibleEvent(orders, event(kind, '/app'))).toBe(null);
  expect(visibleEvent(orders, event('created', '/app/other'))).toBe(null);
  expect(visibleEvent(visibility('/app'), event('childrenChanged', '/app'))).toBe(null);
  expect(visibleEvent(visibility('/app'), event('dataChanged', '/app'))).toMatchObject({
    stat: null,
    zxid: '0x7',
  });
  expect(visibleEvent(visibility('/app/*/x'), event('childrenChanged', '/app'))).toMatchObject({
    zxid: null,
  });
});

test('watches only the paths that the user’s roles name within a target', () => {
  const two = visibility('/app/orders/**', '/app/bills');
  expect(visibleTargets(two, { path: '/app', mode: 'node' }).map(({ path }) => path)).toEqual([
    '/app',
    '/app/orders',
    '/app/bills',
  ]);
  expect(visibleTargets(two, { path: '/', mode: 'subtree' })).toEqual([
    { path: '/', mode: 'node' },
    { path: '/app', mode: 'node' },
    { path: '/app/orders', mode: 'subtree' },
    { path: '/app/bills', mode: 'node' },
  ]);
  expect(visibleTargets(two, { path: '/other', mode: 'node' })).toEqual([]);
});

test('encrypted event ids round-trip, and foreign or altered ids are rejected', () => {
  const places = encryptedEventIds();
  const one = places.write(1);
  const two = places.write(2);
  expect([one, two].map(places.read)).toEqual([1, 2]);
  expect([encryptedEventIds().read(one), places.read('2'), places.read(`${one.slice(1)}0`)]).toEqual([
    null,
    null,
    null,
  ]);
});
