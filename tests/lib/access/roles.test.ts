import { expect, test } from 'vitest';
import { pathPattern } from '@/lib/access/path-pattern';
import { grantedPermissions, type GrantedPermission } from '@/lib/access/permissions';
import {
  intersectPermissions,
  isAssignedTo,
  roleSubjectsOf,
  permissionsOfRoles,
  type Role,
} from '@/lib/access/roles';

const role = (can: readonly GrantedPermission[], paths: readonly string[] | null, who = ['*']): Role => ({
  name: 'role',
  who,
  clusters: null,
  paths: paths?.map(pathPattern) ?? null,
  can: grantedPermissions(can),
});

test('a role grants only its own permissions, and only on its own paths', () => {
  const reach = permissionsOfRoles([role(['read'], ['/shared/**']), role(['edit'], ['/app/orders/**'])]);
  expect(reach.at('edit', '/app/orders/x')).toBe(true);
  expect(reach.at('edit', '/shared/x')).toBe(false);
  expect(reach.at('delete', '/app/orders/x')).toBe(false);
  expect(reach.below('read', '/app')).toBe(false);
  expect(reach.leads('read', '/app')).toBe(true);
  expect(reach.at('read', '/app')).toBe(false);
  expect([reach.has('read'), reach.hasAll('read')]).toEqual([true, false]);
});

test('delete implies read, audit does not, and all grants every permission', () => {
  expect([...grantedPermissions(['delete'])].sort()).toEqual(['delete', 'read']);
  expect([...grantedPermissions(['audit'])]).toEqual(['audit']);
  expect(permissionsOfRoles([role(['all'], null)]).hasAll('approve')).toBe(true);
});

test('user names match exactly: not in another case, with a look-alike letter or as a group', () => {
  const one = role(['read'], null, ['user:ann']);
  const fits = (user: string, groups: readonly string[] = []) =>
    isAssignedTo(one, roleSubjectsOf({ user, groups, token: null }));
  expect(fits('ann')).toBe(true);
  expect([fits('Ann'), fits('аnn'), fits('bob', ['ann']), fits('bob', ['user:ann'])]).toEqual([
    false,
    false,
    false,
    false,
  ]);
});

test('a token has only the permissions that both its owner and its scope have', () => {
  const both = intersectPermissions(
    permissionsOfRoles([role(['edit'], ['/app/**'])]),
    permissionsOfRoles([role(['read'], ['/app/x/**'])]),
  );
  expect([both.at('read', '/app/x'), both.at('edit', '/app/x'), both.at('read', '/app/y')]).toEqual([
    true,
    false,
    false,
  ]);
});
