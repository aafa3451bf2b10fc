import { expect, test } from 'vitest';
import { lenses } from '@/lib/lenses/all';
import { dubbo } from '@/lib/lenses/dubbo';
import { findRoots } from '@/lib/lenses/find-roots';
import { readReport } from '@/lib/lenses/read-report';
import { Reading } from '@/lib/lenses/reading';
import { factsOf, onlySeen, seenIn, sentences, TreeLook, type Tree } from '../../support/lens-tree';
import { held, times } from '../../support/lens-trees/generated/parts';
import { dubboPath, instanceOf } from '../../support/lens-trees/generated/services';
import { kafkaOf, topicOf } from '../../support/lens-trees/kafka';

// Installations above each former cap, with the problem in the last place.

const all = (parts: readonly Tree[]): Tree =>
  Object.fromEntries(parts.flatMap((part) => Object.entries(part)));
const named = (index: number): string => `shop.Task${String(index).padStart(5, '0')}`;
const provider = (name: string, address = '10.0.0.1:20880'): Tree => ({
  [dubboPath('provider', name, address, 'version=1')]: held(null),
});
const consumer = (name: string): Tree => ({
  [dubboPath('consumer', name, '10.0.0.2', 'version=1')]: held(null),
});

test('Dubbo with 5,000 interfaces', async () => {
  const tree = all([
    ...times(5_100).map((index) => provider(named(index))),
    { [dubboPath('provider', 'z.Old', '10.0.0.7:20880', 'version=1')]: null },
    consumer('z.Lost'),
  ]);
  const look = new TreeLook(tree);
  const seen = await onlySeen(look);
  expect(sentences(seen)).toEqual([
    'z.Lost has no provider. 1 consumer needs it',
    'Providers are registered with persistent znodes: 10.0.0.7:20880',
  ]);
  expect(factsOf(seen)).toMatchObject({ interfaces: '5,102' });
  expect(new Set(look.followed)).toEqual(new Set(['/dubbo', '/services']));
});

test('a mapping counts all of its applications', async () => {
  const mapping = { '/dubbo/mapping/a.Moved': 'a,b,c,d,e,f,new', '/services/new/10.0.0.1:20880': held(null) };
  const seen = await seenIn({ ...consumer('a.Moved'), ...mapping });
  expect(seen.flatMap(sentences)).toEqual([]);
});

test('a masked mapping leaves its interface undecided, and the others checked', async () => {
  const masked = { '/dubbo/mapping/a.Masked': { data: 'shop', isMasked: true } };
  const seen = await onlySeen(all([consumer('a.Masked'), consumer('a.Lost'), masked]));
  expect(sentences(seen)).toEqual([
    'a.Lost has no provider. 1 consumer needs it',
    'A mask hides /dubbo/mapping/a.Masked',
  ]);
  expect(seen.directory!.interfaces.map(({ isPartial }) => isPartial)).toEqual([false, true]);
});

test('with the registry as the chroot, an interface that is registered by application is undecided', async () => {
  const tree = all([consumer('a.Mapped'), consumer('a.Lost'), { '/dubbo/mapping/a.Mapped': 'shop' }]);
  const inside = Object.entries(tree).map(([path, one]) => [path.slice('/dubbo'.length), one]);
  expect(sentences(await onlySeen(Object.fromEntries(inside) as Tree))).toEqual([
    'a.Lost has no provider. 1 consumer needs it',
    '/mapping refers to znodes outside the cluster’s chroot',
  ]);
});

test('a role learns that its interface has no instance, but not how many it has', async () => {
  const mappings = { '/dubbo/mapping/a.Served': 'shop', '/dubbo/mapping/a.Lost': 'gone' };
  const instance = { '/services/shop/10.0.0.1:20880': held(null) };
  const whole = new Reading(
    new TreeLook(all([consumer('a.Served'), consumer('a.Lost'), mappings, instance])),
  );
  await readReport(dubbo, whole, '/dubbo');
  const sees = (path: string): boolean => path.startsWith('/dubbo/a.');
  const visibleChildren = (path: string, names: readonly string[]) =>
    names.filter((name) => sees(`${path}/${name}`));
  const report = await readReport(dubbo, new Reading(whole.replay()), '/dubbo', {
    role: { sees, visibleChildren },
  });
  expect(report!.directory!.interfaces).toMatchObject([
    { name: 'a.Lost', providers: 0, isUnserved: true, isPartial: false },
    { name: 'a.Served', providers: 0, isUnserved: false, isPartial: true },
  ]);
});

test('a masked rule marks no count of the registry', async () => {
  const rule = { '/dubbo/config/dubbo/shop.configurators': { data: 'enabled: true', isMasked: true } };
  const { facts, directory, unread } = await onlySeen({ ...provider('a.One'), ...rule });
  expect(unread).toMatchObject([{ reason: 'mask' }]);
  expect([...facts, directory!].filter(({ isPartial }) => isPartial)).toEqual([]);
});

test('Kafka with 5,000 topics', async () => {
  const lost = topicOf('z', { partitions: [[3]], states: { 0: { leader: -1, isr: [3] } } });
  const topics = times(5_000).map((index) => topicOf(`t${index}`, { partitions: [[1]] }));
  const seen = await onlySeen(kafkaOf([1, 2], [all(topics), lost]));
  expect(sentences(seen)).toEqual([
    'Topic z is down. No partition has a leader',
    'Broker 3 is down. 1 partition lacks a replica',
  ]);
  expect(factsOf(seen)).toMatchObject({ brokers: '2 of 3', partitions: '5,001' });
});

test('1,200 services with 6,000 instances', async () => {
  const instances = times(6_000).map((index) => instanceOf(`s${index % 1_200}`, `pod-${index}`));
  const seen = await onlySeen(all([...instances, { '/services/z': { cversion: 2 } }]));
  expect(sentences(seen)).toEqual(['z has no registered instance. Clients cannot find it']);
  expect(factsOf(seen)).toEqual({ services: '1,200', instances: '6,000' });
});

test('services whose values are all masked are listed once, as unread', async () => {
  const seen = await seenIn({ '/services/shop/10.0.0.1:20880': { data: '{}', isMasked: true } });
  expect(seen).toMatchObject([{ root: '/services', facts: [], unread: [{ reason: 'mask' }] }]);
});

test('a large registry does not use up the scan, and a folder that is abandoned is named', async () => {
  const tree = all([
    ...times(2_000).map((index) => provider(named(index))),
    ...times(300).map((index) => ({ [`/users/u${index}/name`]: 'x' })),
  ]);
  const { roots, unsearched } = await findRoots(new TreeLook(tree), lenses, 3_000);
  expect(roots.map(({ path }) => path)).toEqual(['/dubbo']);
  expect(unsearched).toMatchObject([{ path: '/users', reason: 'limit' }]);
});
