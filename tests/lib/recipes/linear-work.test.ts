import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { DoubleBarrier } from '@/lib/recipes/barrier';
import { Cache } from '@/lib/recipes/cache';
import { blockerOf, holdersOf, lineOf } from '@/lib/recipes/lock-names';
import { follow } from '@/lib/recipes/subscription';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openStage } from '../../support/recipe-stage';
import { expectLinear } from '../../support/work';

const lockName = (counter: number, isShared: boolean): string =>
  `token-${isShared ? 'shared' : 'exclusive'}-lock-${String(counter).padStart(10, '0')}`;

test('the holders of a lock are the znodes without a blocker', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(8), fc.boolean())), (places) => {
      const names = places.map((place) => lockName(...place));
      expect(holdersOf(names)).toEqual(lineOf(names).filter((name) => !blockerOf(name, names)));
    }),
  );
});

test('the holders of a lock are found in linear work', () => {
  expectLinear(50, (length) => () => holdersOf(Array.from({ length }, (_, at) => lockName(at, true))));
});

test.each([
  [
    'subscriptions',
    (client: ZooKeeperClient, path: string) =>
      follow(
        client,
        path,
        () => Promise.resolve(),
        () => {},
      ),
  ],
  ['caches', (client: ZooKeeperClient, path: string) => new Cache(client, path)],
])('many %s on one client get their events in linear work', async (_, begin) => {
  const { client } = await (await openStage()).client();
  expectLinear(30, (length) => {
    const paths = Array.from({ length }, (_, index) => `/${length}-${index}`);
    const recipes = paths.map((path) => begin(client, path));
    return () => {
      for (const path of paths) client.emit('watch', { type: 'NodeDataChanged', path, zxid: null });
      for (const recipe of recipes) recipe.end();
    };
  });
});

test('leaving a double barrier takes a linear number of reads while the others leave one by one', async () => {
  const stage = await openStage();
  const readsWith = async (length: number): Promise<number> => {
    const { client } = await stage.client();
    const parent = `/barrier-${length}`;
    await client.create(parent, null, openAcl, 'persistent');
    await Promise.all(
      Array.from({ length }, (_, id) => client.create(`${parent}/${id}`, null, openAcl, 'ephemeral')),
    );
    const barrier = new DoubleBarrier(client, parent, 'first', length + 1);
    await barrier.enter();
    const getData = client.getData.bind(client);
    // Each participant leaves when it is waited for.
    vi.spyOn(client, 'getData').mockImplementation((async (path: string) => {
      await client.delete(path, -1);
      return getData(path);
    }) as never);
    const reads = vi.spyOn(client, 'exists');
    await barrier.leave();
    expect((await client.getChildren(parent)).value.children).toEqual([]);
    return reads.mock.calls.length;
  };
  expect(await readsWith(50)).toBeLessThan(15 * (await readsWith(5)));
});
