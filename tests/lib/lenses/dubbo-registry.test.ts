import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dubbo } from '@/lib/lenses/dubbo';
import { instanceOfValue } from '@/lib/lenses/value-instance';
import { readReport } from '@/lib/lenses/read-report';
import { Reading } from '@/lib/lenses/reading';
import {
  factsOf,
  onlySeen,
  seenIn,
  sentences,
  TreeLook,
  type Planted,
  type Tree,
} from '../../support/lens-tree';
import { consumerOf, instanceIn, providerOf } from '../../support/lens-trees/dubbo';
import { recordedCalls } from '../../support/lens-trees/dubbo-calls';
import { instanceOf } from '../../support/lens-trees/generated/services';

// How a registry's two kinds of registration come together.

const mapped = (root: string): Tree => ({ [`${root}/mapping/a.Stock`]: 'stock' });
const lost = ['stock has no provider. 1 consumer needs a.Stock'];
const registryIn = async (tree: Tree, at = '/dubbo') => (await seenIn(tree)).find(({ root }) => root === at)!;

test('a registry with only instances lists its interfaces', async () => {
  const seen = await registryIn({ ...mapped('/dubbo'), ...instanceIn('/services', 'stock', '10.0.0.1') });
  expect(factsOf(seen)).toEqual({ interfaces: '1', providers: '1', unserved: '0' });
  expect(seen.directory).toMatchObject({
    instanceFolders: ['/services'],
    providers: [{ interface: 'a.Stock', path: '/services/stock/10.0.0.1:20880' }],
  });
});

test('another program’s mapping is no registry', async () => {
  expect(
    await seenIn({ '/index/mapping/a.Book': '{"title":"text"}', '/index/mapping/a.Shelf': 'books' }),
  ).toEqual([]);
});

test('a registry with a group reports its own instances too', async () => {
  const seen = await onlySeen({
    ...consumerOf('a.Stock', '', '10.0.1.1', '/shop'),
    ...mapped('/shop'),
    ...instanceIn('/shop', 'stock', '10.0.0.1'),
  });
  expect(sentences(seen)).toEqual([]);
  expect(factsOf(seen)).toMatchObject({ interfaces: '1', providers: '1', services: '1', instances: '1' });
  expect(seen.tables.map(({ name }) => name)).toEqual(['interfaces', 'instances']);
});

test('the instances of the default registry do not serve a group', async () => {
  const tree = {
    ...consumerOf('a.Stock', '', '10.0.1.1', '/shop'),
    ...mapped('/shop'),
    ...instanceIn('/services', 'stock', '10.0.0.1'),
  };
  expect(sentences(await registryIn(tree, '/shop'))).toEqual([]);
  expect(sentences(await registryIn({ ...tree, ...mapped('/dubbo') }, '/shop'))).toEqual(lost);
});

test('instances in another folder count only if the usual one is unused', async () => {
  const tree = {
    ...consumerOf('a.Stock', ''),
    ...mapped('/dubbo'),
    ...instanceIn('/apps', 'stock', '10.0.0.1'),
  };
  expect(sentences(await registryIn(tree))).toEqual([]);
  expect(sentences(await registryIn({ ...tree, ...instanceIn('/services', 'pay', '10.0.0.2') }))).toEqual(
    lost,
  );
});

test('an instance of another framework provides nothing', async () => {
  const tree = { ...consumerOf('a.Stock', ''), ...mapped('/dubbo'), ...instanceOf('stock', 'pod-1') };
  expect(sentences(await registryIn(tree))).toEqual(lost);
});

test('an instance that is named by another port counts once, and hides no mismatch', async () => {
  const endpoints = '[{"port":20880,"protocol":"dubbo"},{"port":50051,"protocol":"tri"}]';
  const seen = await registryIn({
    ...consumerOf('a.Stock', 'version=2'),
    ...providerOf('a.Stock', 'version=1', '10.0.0.1:50051'),
    ...mapped('/dubbo'),
    ...instanceIn('/services', 'stock', '10.0.0.1', { 'dubbo.endpoints': endpoints }),
  });
  expect(factsOf(seen)).toMatchObject({ providers: '1', unserved: '1' });
});

test('a disabled provider that a rule may enable is no finding', async () => {
  const tree = { ...consumerOf('a.Stock', ''), ...providerOf('a.Stock', 'disabled=true') };
  const rule = `/dubbo/a.Stock/configurators/${encodeURIComponent('override://0.0.0.0/a.Stock?disabled=false')}`;
  expect(factsOf(await onlySeen(tree))['unserved']).toBe('1');
  expect(sentences(await onlySeen({ ...tree, [rule]: null }))).toEqual([]);
});

test('an instance without a revision is not in service, which alone is no finding', async () => {
  const tree = instanceIn('/services', 'cart', '10.0.0.1', { 'dubbo.metadata.revision': '0' });
  const seen = await onlySeen(tree);
  expect(sentences(seen)).toEqual([]);
  expect(seen.tables[0]!.rows[0]![2]).toMatchObject({ text: { en: 'no revision: consumers skip it' } });
  const [path, { data }] = Object.entries(tree)[0] as [string, Planted];
  expect(instanceOfValue(path, JSON.stringify(data))?.fields).toEqual({ status: 'no revision' });
});

test.for(recordedCalls())(
  'unread znodes in $setup never make a served interface unserved',
  async ({ tree }) => {
    const unservedIn = async (own: Tree): Promise<string[]> => {
      const report = await readReport(dubbo, new Reading(new TreeLook(own)), '/dubbo', { wasSeen: true });
      return (report?.directory?.interfaces ?? []).flatMap(({ name, isUnserved }) =>
        isUnserved ? name : [],
      );
    };
    const before = await unservedIn(tree);
    const hiding = fc.array(
      fc.tuple(fc.constantFrom(...Object.keys(tree)), fc.constantFrom('isHidden', 'isMasked')),
      {
        minLength: 5,
        maxLength: 40,
      },
    );
    for (const hidden of await fc.sample(hiding, { seed: 116, numRuns: 30 })) {
      const changed = hidden.map(([path, how]) => [path, { ...(tree[path] as Planted), [how]: true }]);
      const after = await unservedIn({ ...tree, ...Object.fromEntries(changed) });
      expect(
        after.filter((name) => !before.includes(name)),
        JSON.stringify(hidden),
      ).toEqual([]);
    }
  },
);
