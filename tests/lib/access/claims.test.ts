import { expect, test } from 'vitest';
import { claimAt, claimNames, isLinked, namesAt, textAt } from '@/lib/access/claims';

const claims = {
  sub: '1',
  realm_access: { roles: ['sre', 'dev'] },
  resource_access: { 'zk.console': { roles: ['admin'] } },
  'https://example.org/groups': ['ops'],
  'a.b': { c: 'x' },
  a: { b: { d: 'y' } },
  role: 'one',
  mixed: ['a', 1, null, '', 'b'],
  none: [],
  count: 3,
};

test('a dot selects a nested claim or is part of a claim name', () => {
  expect(namesAt(claims, 'realm_access.roles')).toEqual(['sre', 'dev']);
  expect(namesAt(claims, 'resource_access.zk.console.roles')).toEqual(['admin']);
  expect(namesAt(claims, 'https://example.org/groups')).toEqual(['ops']);
  expect([claimAt(claims, 'a.b.c'), claimAt(claims, 'a.b.d')]).toEqual(['x', 'y']);
});

test('reads groups from a string or a list, and treats other values as missing', () => {
  expect(namesAt(claims, 'role')).toEqual(['one']);
  expect(namesAt(claims, 'mixed')).toEqual(['a', 'b']);
  expect(namesAt(claims, 'none')).toEqual([]);
  for (const path of ['count', 'realm_access', 'roles', 'constructor', 'realm_access.toString', '.', 'a.'])
    expect(namesAt(claims, path), path).toBeNull();
  expect([textAt(claims, 'sub'), textAt(claims, 'count'), textAt({ name: ' ' }, 'name')]).toEqual([
    '1',
    null,
    null,
  ]);
});

test('recognises a claim that links to the groups instead of listing them', () => {
  const linked = {
    _claim_names: { groups: 'src1' },
    _claim_sources: { src1: { endpoint: 'https://x.test' } },
  };
  expect([isLinked(linked, 'groups'), isLinked(linked, 'roles'), isLinked(claims, 'groups')]).toEqual([
    true,
    false,
    false,
  ]);
  expect(isLinked({ hasgroups: true }, 'groups')).toBe(true);
});

test('lists at most 200 claim names, each usable as a claim path', () => {
  const names = claimNames(claims);
  expect(names).toContain('realm_access.roles');
  expect(names).toContain('resource_access.zk.console.roles');
  for (const name of names) expect(claimAt(claims, name), name).toBeDefined();
  const many = Object.fromEntries(Array.from({ length: 5_000 }, (_, index) => [`c${index}`, index]));
  expect(claimNames(many)).toHaveLength(200);
});

test.each([
  ['Zitadel’s object', { dev: { 1: 'corp.example' }, sre: { 1: 'corp.example' } }, ['dev', 'sre']],
  ['a list of such objects', [{ dev: { 1: 'corp.example' } }, { sre: { 2: 'x' } }], ['dev', 'sre']],
  ['a list as JSON text', '["dev","a,b"]', ['dev', 'a,b']],
  ['one name with separators', 'dev|sre, ops', ['dev|sre, ops']],
  ['Keycloak’s clients', { zoodeck: { roles: ['sre'] } }, null],
  ['flags', { sre: false }, null],
  ['a list of unknown objects', [{ name: 'sre' }], null],
])('parses the group names of a claim: %s', (_, roles, expected) => {
  expect(namesAt({ roles }, 'roles')).toEqual(expected);
});
