import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { pathPattern } from '@/lib/access/path-pattern';
import { grantedPermissions } from '@/lib/access/permissions';
import { intersectPermissions, fullAccess, noAccess, permissionsOfRoles } from '@/lib/access/roles';
import { homePathOf, visibilityOf } from '@/lib/access/visibility';
import { joinPath } from '@/lib/protocol/path';

const reach = (...paths: readonly string[]) =>
  permissionsOfRoles([
    {
      name: 'role',
      who: ['*'],
      clusters: null,
      paths: paths.map(pathPattern),
      can: grantedPermissions(['read']),
    },
  ]);
const visibility = (...paths: readonly string[]) => visibilityOf(reach(...paths));

test('shows the ancestors of a readable subtree and hides their siblings', () => {
  const orders = visibility('/app/orders/**');
  expect(['/', '/app', '/app/orders', '/app/orders/x'].map(orders.showsName)).toEqual([
    true,
    true,
    true,
    true,
  ]);
  expect(['/apple', '/app/order', '/app/orders2', '/other'].map(orders.showsName)).toEqual(
    Array(4).fill(false),
  );
  expect(['/', '/app', '/app/orders'].map(orders.sees)).toEqual([false, false, true]);
  expect(orders.visibleChildren('/app', ['billing', 'orders', 'orders2'])).toEqual(['orders']);
  const below = ['a', 'b'];
  expect(orders.visibleChildren('/app/orders', below)).toBe(below);
});

test('a role for one znode shows none of its children', () => {
  const one = visibility('/app');
  expect([one.sees('/app'), one.seesBelow('/app'), one.showsName('/app/x')]).toEqual([true, false, false]);
  expect(one.visibleChildren('/app', ['x'])).toEqual([]);
});

test('shows every name that a wildcard matches', () => {
  const configs = visibility('/app/*/config/**');
  expect(configs.children('/app')).toBe(null);
  expect(configs.sees('/app/billing')).toBe(false);
  expect(configs.visibleChildren('/app/billing', ['config', 'keys'])).toEqual(['config']);
});

test('the home path is the common ancestor of the visible subtrees', () => {
  expect(homePathOf(visibility('/app/orders/**'))).toBe('/app/orders');
  expect(homePathOf(visibility('/app/orders/**', '/app/billing/**'))).toBe('/app');
  expect(homePathOf(visibility('/app/*/config'))).toBe('/app');
  expect(homePathOf(visibility('/app/**', '/other'))).toBe(null);
  expect([homePathOf(visibilityOf(fullAccess)), homePathOf(visibilityOf(noAccess))]).toEqual([null, null]);
});

const names = fc.constantFrom('a', 'b', 'ab', 'c');
const path = fc.array(names, { maxLength: 5 }).map((parts) => `/${parts.join('/')}`);
const pattern = fc
  .tuple(fc.array(fc.oneof(names, fc.constant('*')), { maxLength: 4 }), fc.boolean())
  .map(([parts, isDeep]) =>
    isDeep ? `${parts.map((name) => `/${name}`).join('')}/**` : `/${parts.join('/')}`,
  );
const patterns = fc.array(pattern, { minLength: 1, maxLength: 4 });

test('visible znodes are reachable from the root, and only they and their ancestors are listed', async () => {
  await fc.assert(
    fc.property(patterns, path, (granted, at) => {
      const seen = visibility(...granted);
      const parts = at === '/' ? [] : at.slice(1).split('/');
      const isFound = parts.every((name, index) => {
        const parent = parts.slice(0, index).reduce(joinPath, '/');
        return seen.visibleChildren(parent, [name]).length === 1;
      });
      if (seen.sees(at)) expect(isFound).toBe(true);
      expect(seen.showsName(at)).toBe(seen.sees(at) || seen.leads(at));
      if (seen.showsName(at)) expect(isFound).toBe(true);
    }),
  );
});

test('a token shows no more than either its owner or its own paths', async () => {
  await fc.assert(
    fc.property(patterns, patterns, path, (owner, limits, at) => {
      const both = visibilityOf(intersectPermissions(reach(...owner), reach(...limits)));
      if (both.showsName(at))
        expect(visibility(...owner).showsName(at) && visibility(...limits).showsName(at)).toBe(true);
      if (both.sees(at)) expect(both.showsName(at)).toBe(true);
    }),
  );
});
