import { expect, test } from 'vitest';
import { groupBy } from '@/lib/base/group-by';
import { nodeName } from '@/lib/protocol/path';
import { modelOf, productionZnodes, stagingZnodes } from '../../stage/model';
import { scaleMin, sizesAt } from '../../stage/sizes';

const model = modelOf(0.1);
const znodes = productionZnodes(model);
const matching = (pattern: RegExp) => znodes.filter(({ path }) => pattern.test(path));
const namesAt = (depth: number, pattern: RegExp) =>
  new Set(matching(pattern).map(({ path }) => path.split('/')[depth]));
const urlsOf = (list: string) =>
  matching(new RegExp(`^/dubbo/[^/]+/${list}/`)).map(
    ({ path }) => new URL(decodeURIComponent(nodeName(path))),
  );

test('the full stage has 200 clients', () => {
  expect(sizesAt(1)).toMatchObject({ clients: 200, interfaces: 5_000, urls: 30_000, partitions: 20_000 });
});

test('a tenth of the stage has a tenth of everything', () => {
  expect(model.clients).toHaveLength(20);
  expect(namesAt(2, /^\/dubbo\/com\./).size).toBe(500);
  expect(urlsOf('providers').length + urlsOf('consumers').length).toBe(3_000);
  expect(model.applications.filter(({ registration }) => registration === 'instance')).toHaveLength(10);
  expect(namesAt(2, /^\/services\/[^/]+\/[\da-f-]{36}$/).size).toBe(80);
  expect(namesAt(4, /^\/kafka\/brokers\/topics\//).size).toBe(300);
  expect(matching(/\/partitions\/\d+\/state$/)).toHaveLength(2_000);
});

test('each consumer has a provider that its release of Dubbo can find', () => {
  const keyOf = ({ searchParams }: URL) =>
    ['interface', 'group', 'version'].map((key) => searchParams.get(key)).join();
  const provided = new Set(urlsOf('providers').map(keyOf));
  const running = namesAt(2, /^\/services\/[^/]+\/./);
  const mapping = new Map(matching(/^\/dubbo\/mapping\//).map(({ path, value }) => [nodeName(path), value]));
  const byApplication = urlsOf('consumers').filter((url) => !provided.has(keyOf(url)));
  expect(byApplication.length).toBeGreaterThan(0);
  const unserved = byApplication.filter(
    ({ searchParams }) =>
      searchParams.get('release')!.startsWith('2.') ||
      !running.has(String(mapping.get(searchParams.get('interface')!))),
  );
  expect(unserved).toEqual([]);
});

test('each ephemeral has one client, whose session stock members can close', () => {
  const ephemerals = [...znodes, ...stagingZnodes(model)].filter(({ owner }) => owner !== undefined);
  expect(new Set(ephemerals.map(({ path }) => path)).size).toBe(ephemerals.length);
  for (const [owner, own] of groupBy(ephemerals, (one) => one.owner)) {
    expect(model.clients).toContain(owner);
    // The transaction that closes a session lists its ephemerals, and must fit into jute.maxbuffer.
    expect(own.reduce((sum, { path }) => sum + path.length, 0)).toBeLessThan(500_000);
  }
});

test('the seed decides the company', () => {
  expect(modelOf(scaleMin, 7)).toEqual(modelOf(scaleMin, 7));
  expect(modelOf(scaleMin, 7).applications).not.toEqual(modelOf(scaleMin, 8).applications);
});
