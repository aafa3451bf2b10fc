import { afterEach, expect, test, vi } from 'vitest';
import { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { readChildren } from '@/lib/services/tree/browse/children';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { cluster, startServices } from '../../../../support/console-host';
import { startInProcess } from '../../../../support/in-process';
import { removeDir, tempDir } from '../../../../support/temp';

const stops: (() => Promise<unknown> | void)[] = [];
afterEach(async () => {
  vi.restoreAllMocks();
  for (const stop of stops.splice(0).reverse()) await stop();
});

async function startScene() {
  const folder = await tempDir('children');
  stops.push(() => removeDir(folder));
  const server = await startInProcess(folder);
  stops.push(() => server.close());
  const settings = cluster('busy', [server.port]);
  const host = startServices([settings]);
  stops.push(() => host.stop());
  return { settings, client: clusterSession(settings).use() };
}

test('a filter ignores case, in the names and in its own text', async () => {
  const { settings, client } = await startScene();
  for (const name of ['OrderService', 'reorder', 'stock'])
    await client.create(`/${name}`, null, openAcl, 'persistent');
  for (const filter of ['Order', 'order', 'ORDER']) {
    const { names } = await readChildren(settings, { path: '/', offset: 0, limit: 10, filter });
    expect(names, filter).toEqual(['OrderService', 'reorder']);
  }
});

test('throttles fetches of a busy child list, yet each reply has all children that existed when asked', async () => {
  const { settings, client } = await startScene();
  await client.create('/busy', null, openAcl, 'persistent');
  let fetches = 0;
  const getChildren = ZooKeeperClient.prototype.getChildren;
  vi.spyOn(ZooKeeperClient.prototype, 'getChildren').mockImplementation(async function (
    this: ZooKeeperClient,
    ...given
  ) {
    fetches += 1;
    // A list of a million names takes this long.
    await new Promise((resolve) => setTimeout(resolve, 60));
    return getChildren.apply(this, given);
  });
  const made: string[] = [];
  const asked: Promise<void>[] = [];
  const began = Date.now();
  while (made.length < 100) {
    const name = `n${made.length}`;
    await client.create(`/busy/${name}`, null, openAcl, 'persistent');
    made.push(name);
    const before = [...made];
    const options = { path: '/busy', offset: 0, limit: 20_000, filter: '' };
    asked.push(
      readChildren(settings, options).then(({ names }) => {
        expect(before.filter((each) => !names.includes(each))).toEqual([]);
      }),
    );
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  await Promise.all(asked);
  // A fetch plus the pause after it takes five times as long as the fetch alone.
  expect(fetches).toBeLessThanOrEqual(2 + (Date.now() - began) / 250);
});
