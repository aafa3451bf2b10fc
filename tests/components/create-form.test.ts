import { describe, expect, test } from 'vitest';
import {
  aclOf,
  ancestorOf,
  isCreateForm,
  validateCreateForm,
  emptyForm,
  isValid,
  createRequestOf,
  shapeOfForm,
  targetPath,
} from '@/components/node/dialogs/create-form';
import { presets } from '@/lib/api/acl-rules';
import { utf8Codec } from '@/lib/data/values/text-codec';

describe('the create form', () => {
  test('requires a name unless the znode is sequential', () => {
    expect(validateCreateForm('/a', emptyForm).name).toBe('empty');
    expect(validateCreateForm('/a', { ...emptyForm, mode: 'persistentSequential' }).name).toBeNull();
    expect(validateCreateForm('/', { ...emptyForm, name: 'x/../y' }).name).toBe('path');
    expect(targetPath('/', { ...emptyForm, name: 'x' })).toBe('/x');
  });

  test('opens a draft of a release that asked about missing parents', () => {
    for (const withParents of [true, false])
      expect(isCreateForm({ ...emptyForm, name: 'a/b', withParents })).toBe(true);
  });

  test.each([
    ['app.yml', 'a: [1', 'yaml'],
    ['db/app.JSON', '{a: 1}', 'json'],
    ['app.properties', '', 'properties'],
    ['mapper.xml', '<a>', 'xml'],
    ['mybatis.mapper.xml', 'classpath:mapper/*.xml', 'text'],
    ['routes', '{"a": ', 'json'],
    ['note', 'Owner: Li', 'text'],
  ])('the value of %s, %s, is checked as %s', (name, data, shape) => {
    expect(shapeOfForm({ ...emptyForm, name, data })).toBe(shape);
    expect(shapeOfForm({ ...emptyForm, name, data, notation: 'base64' })).toBe('text');
  });

  test('defaults to the parent’s ACL only if it is usable', () => {
    const acl = [...presets.readOnly];
    expect(aclOf(null, { state: 'usable', acl })).toBe(acl);
    expect(aclOf(null, { state: 'lockout', acl })).toBeNull();
    expect(aclOf('parent', { state: 'lockout', acl })).toBe(acl);
    expect(aclOf('parent', { state: 'unreadable', acl: null })).toBeNull();
    expect(aclOf(null, undefined)).toBeNull();
  });

  test('finds the nearest ancestor that exists', () => {
    expect(ancestorOf('/a/b/c', [])).toBe('/a/b');
    expect(ancestorOf('/a/b/c', ['/a', '/a/b'])).toBe('/');
  });

  test('ignores a stored draft with a different structure', () => {
    expect([emptyForm, { ...emptyForm, mode: 'other' }, {}, 1].map(isCreateForm)).toEqual([
      true,
      false,
      false,
      false,
    ]);
  });

  test('limits the TTL to the protocol’s range, only in TTL modes', () => {
    const form = { ...emptyForm, name: 'x', mode: 'persistentWithTtl', ttlUnit: 'milliseconds' } as const;
    expect(validateCreateForm('/', { ...form, ttl: '0' }).ttl).toBe(true);
    expect(validateCreateForm('/', { ...form, ttl: '1e3' }).ttl).toBe(true);
    expect(validateCreateForm('/', { ...form, ttl: String(2 ** 40) }).ttl).toBe(true);
    expect(validateCreateForm('/', { ...form, ttl: String(2 ** 40 - 1) }).ttl).toBe(false);
    expect(validateCreateForm('/', { ...form, ttlUnit: 'days', ttl: '12725' }).ttl).toBe(false);
    expect(validateCreateForm('/', { ...form, ttlUnit: 'days', ttl: '12726' }).ttl).toBe(true);
    expect(validateCreateForm('/', { ...form, mode: 'persistent', ttl: '' }).ttl).toBe(false);
  });

  test('sends a TTL in milliseconds, whatever the unit', () => {
    const form = { ...emptyForm, name: 'x', mode: 'persistentWithTtl', ttl: '90' } as const;
    expect(createRequestOf('/', { ...form, ttlUnit: 'seconds' }, false, [], utf8Codec).ttlMs).toBe(90_000);
    expect(createRequestOf('/', { ...form, ttlUnit: 'days' }, false, [], utf8Codec).ttlMs).toBe(
      90 * 86_400_000,
    );
    expect(createRequestOf('/', { ...form, mode: 'container' }, false, [], utf8Codec).ttlMs).toBeNull();
  });

  test('sends null, empty and binary values unchanged', () => {
    const form = { ...emptyForm, name: 'x' };
    expect(createRequestOf('/', { ...form, notation: 'null' }, false, [], utf8Codec).data).toBeNull();
    expect(createRequestOf('/', form, false, [], utf8Codec).data).toBe('');
    expect(createRequestOf('/', { ...form, notation: 'hex', data: 'ff 00' }, false, [], utf8Codec).data).toBe(
      '/wA=',
    );
    expect(
      createRequestOf('/', { ...form, notation: 'base64', data: '/wA=' }, false, [], utf8Codec).data,
    ).toBe('/wA=');
    expect(isValid(validateCreateForm('/', { ...form, notation: 'hex', data: 'f' }))).toBe(false);
  });
});
