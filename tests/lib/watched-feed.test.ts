import { expect, test } from 'vitest';
import { writeRowsMax } from '@/lib/api/merged-writes';
import { feedPageSize, feedRowsMax, WatchedFeed } from '@/lib/queries/watched-feed';
import { watchedChange } from '../support/watch-samples';

/** A feed on a history with the ids from 1 to `position`. A request looks at no more than `searchedMax` of them. */
async function feedOn(
  position: number,
  {
    searchedMax = Infinity,
    isWatched = (_id: number): boolean => true,
    pathOf = (id: number): string => `/${id}`,
  } = {},
) {
  const history = { position, requests: 0, error: null as Error | null };
  const feed = new WatchedFeed(async ({ before = Infinity, after = 0, limit = 50 }) => {
    history.requests += 1;
    if (history.error !== null) throw history.error;
    const changes = [];
    const start = Math.min(before - 1, history.position);
    let id = start;
    for (; id > after && changes.length < limit && start - id < searchedMax; id -= 1)
      if (isWatched(id)) changes.push(watchedChange(id, pathOf(id)));
    return { changes, next: id > after ? id + 1 : null, position: history.position, expiredBefore: null };
  });
  const settle = async (action: () => void): Promise<number[]> => {
    action();
    await new Promise(setImmediate);
    return feed.get().changes!.map(({ id }) => id);
  };
  const add = (count: number): Promise<number[]> => {
    history.position += count;
    return settle(feed.loadNewer);
  };
  await settle(feed.reload);
  return { feed, history, settle, add };
}

const downFrom = (first: number, length: number): number[] =>
  Array.from({ length }, (_, index) => first - index);

test('stays bounded and unbroken under any rate of changes', async () => {
  const { feed, history, add } = await feedOn(3);
  for (const count of [1, 90, 90, 90, 90, 90, 90, 1_000, 5]) {
    const ids = await add(count);
    expect(ids.length).toBeLessThanOrEqual(feedRowsMax);
    expect(ids).toEqual(downFrom(history.position, ids.length));
    expect(feed.get().next).toBe(ids.at(-1) === 1 ? null : ids.at(-1));
  }
});

test('counts the writes of a busy znode instead of letting them push out other rows', async () => {
  const { feed, add } = await feedOn(1, { pathOf: (id) => (id === 1 ? '/quiet' : '/busy') });
  for (let round = 0; round < 20; round += 1) await add(50);
  const changes = feed.get().changes!;
  expect(changes.at(-1)!.path).toBe('/quiet');
  expect(changes).toHaveLength(1 + Math.ceil(1_001 / 60) * writeRowsMax);
  expect(changes.reduce((sum, { recorded }) => sum + 1 + recorded!.thinned, 0)).toBe(1_001);
});

test('reaches the oldest change by dropping the newest rows', async () => {
  const { feed, settle, add } = await feedOn(feedRowsMax + 2 * feedPageSize);
  while (feed.get().next !== null) await settle(feed.loadOlder);
  expect(await add(1)).toEqual(downFrom(feedRowsMax, feedRowsMax));
  expect(feed.get().lacksNewest).toBe(true);
  expect(await settle(feed.reload)).toEqual(downFrom(feedRowsMax + 2 * feedPageSize + 1, feedPageSize));
});

test('merges the demands during a request into one', async () => {
  const { feed, history, settle } = await feedOn(1);
  await settle(() => Array.from({ length: 50 }, feed.loadNewer));
  expect(history.requests).toBe(3);
});

test('asks nothing while it is held, and then catches up', async () => {
  const { feed, history, settle, add } = await feedOn(1);
  feed.hold(true);
  expect([await add(2), history.requests]).toEqual([[1], 1]);
  expect(await settle(() => feed.hold(false))).toEqual([3, 2, 1]);
});

test('keeps its rows when the console ends a search early', async () => {
  const { add } = await feedOn(10, { searchedMax: 10, isWatched: (id) => id % 10 === 0 });
  expect(await add(25)).toEqual([30, 20, 10]);
});

test('keeps its rows after a failure, and starts again with a new history', async () => {
  const { feed, history, add } = await feedOn(3);
  history.error = new Error('Unreachable.');
  expect([await add(1), feed.get().error]).toEqual([[3, 2, 1], history.error]);
  history.error = null;
  expect([await add(1), feed.get().error]).toEqual([[5, 4, 3, 2, 1], null]);
  expect(await add(-4)).toEqual([1]);
});
