import { expect, test } from 'vitest';
import { Capabilities, hasOperation, kindOfVersion, knowledgeOf } from '@/lib/client/capabilities';
import { type OpName, ops } from '@/lib/protocol/ops';

const lackingIn = (version: string): string[] => {
  const kind = kindOfVersion(version)!;
  return (Object.keys(ops) as OpName[]).filter((name) => knowledgeOf(kind, ops[name].code) === 'lacks');
};

const since36 = ['multiRead', 'getEphemerals', 'getAllChildrenNumber', 'setWatches2', 'addWatch'];
const neverInKeeper = ['createContainer', 'createTTL', 'getEphemerals', 'getAllChildrenNumber', 'whoAmI'];

test.each([
  [
    '3.4.14',
    [
      'create2',
      'reconfig',
      'checkWatches',
      'removeWatches',
      'createContainer',
      'createTTL',
      ...since36,
      'whoAmI',
    ],
  ],
  ['3.5.10', [...since36, 'whoAmI']],
  ['3.6.0', ['whoAmI']],
  ['3.8.4-zoodeck-0.1.0', []],
  ['3.10.0', []],
  ['v26.3.1.1-lts', neverInKeeper],
  [
    'v25.8.3.66-lts',
    ['create2', 'checkWatches', 'removeWatches', 'setWatches', 'setWatches2', 'addWatch', ...neverInKeeper],
  ],
])('%s lacks %j', (version, lacking) => {
  expect(lackingIn(version).toSorted()).toEqual([...lacking].toSorted());
});

test('derives the operations that ClickHouse Keeper supports from its feature flags', () => {
  const withFlags = (...bytes: number[]) =>
    ({ product: 'keeper', release: null, flags: Buffer.from(bytes) }) as const;
  expect(knowledgeOf(withFlags(0b1111_1111, 0b1000_0000), ops.create2.code)).toBe('has');
  expect(knowledgeOf(withFlags(0b1111_1111), ops.create2.code)).toBe('lacks');
  expect(knowledgeOf(withFlags(0b1111_1111), ops.addWatch.code)).toBe('has');
  expect(knowledgeOf(withFlags(0b1111_1110), ops.addWatch.code)).toBe('lacks');
  expect(knowledgeOf(withFlags(), ops.addWatch.code)).toBe('unknown');
});

test('makes no assumptions about an unknown version', () => {
  expect(kindOfVersion(null)).toBeNull();
  expect(kindOfVersion('unknown')).toBeNull();
  expect(hasOperation('unknown', ops.create2)).toBe(false);
});

test('remembers an observed capability until the member’s version changes', () => {
  let version: string | null = '3.9.3';
  const capabilities = new Capabilities(() => version);
  const { code } = ops.createTTL;
  expect(capabilities.of('zk1:2181', code)).toBe('has');
  capabilities.learn('zk1:2181', code, false);
  expect(capabilities.of('zk1:2181', code)).toBe('lacks');
  expect(capabilities.of('zk2:2181', code)).toBe('has');
  version = '3.9.4';
  expect(capabilities.of('zk1:2181', code)).toBe('has');
});
