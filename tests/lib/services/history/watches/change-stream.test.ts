import { beforeEach, expect, test } from 'vitest';
import * as stream from '@/app/api/clusters/[cluster]/changes/stream/route';
import { hourMs } from '@/lib/base/duration';
import { openAcl } from '@/lib/protocol/data';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { clusterWatches } from '@/lib/services/history/watches/cluster-watches';
import { callRoute, cluster, invalid } from '../../../../support/console-host';
import { plant } from '../../../../support/plant';
import { watchesOf } from '../../../../support/saved-watches';
import { serviceScenePerTest } from '../../../../support/service-scene';
import { installTestClock } from '../../../../support/test-clock.ts';
import { longTest } from '../../../../support/wait';

const scene = serviceScenePerTest('change-stream', (port) => [cluster('main', [port])]);
const me = watchesOf('main');
const set = (path: string, value: string | Buffer | null) =>
  scene.client.setData(path, typeof value === 'string' ? Buffer.from(value) : value, -1);

async function open(query: string, lastId?: string) {
  const script = await me.openChanges(query, lastId === undefined ? {} : { 'last-event-id': lastId });
  const [ready] = await script.untilCount('ready', 1);
  return { ...script, ready: ready! };
}

beforeEach(() => plant(scene.client, { '/a/x': 'one', '/b': 'b', '/c': 'c' }));

test('one request prints each change of its paths with the old and the new value', async () => {
  const script = await open('path=/a&path=/b');
  expect(script.ready.data.watches).toMatchObject([{ path: '/a', state: 'active' }, { path: '/b' }]);
  const steps = [
    [
      () => set('/c', 'other').then(() => set('/a/x', '订单\n\ndata: 2')),
      { old: { text: 'one', version: 0 }, new: { text: '订单\n\ndata: 2', version: 1 } },
    ],
    [() => set('/b', Buffer.from([0xff, 0])), { path: '/b', new: { base64: '/wA=' } }],
    [() => set('/b', null), { new: { text: null } }],
    [
      () => scene.client.create('/a/y', Buffer.alloc(0), openAcl, 'ephemeral'),
      { kind: 'create', old: null, new: { text: '' } },
    ],
    [() => scene.client.delete('/a/y', -1), { kind: 'delete', old: { text: '' }, new: null }],
  ] as const;
  for (const [index, [change, event]] of steps.entries()) {
    await change();
    expect((await script.untilCount('change', index + 1))[index]!.data).toMatchObject(event);
  }
  expect(script.all('gap')).toEqual([]);
  expect((await me.list()).watches).toEqual([]);
});

test(
  'it resumes after the last event, in order, however many changes were made meanwhile',
  longTest,
  async () => {
    await me.add({ path: '/a' });
    const first = await open('path=/a');
    first.close();
    const paths = Array.from({ length: 2_500 }, (_, n) => `/a/n${n}`);
    await plant(scene.client, Object.fromEntries(paths.map((path) => [path, path])));
    await expect.poll(async () => (await me.page({ limit: 1 })).changes[0]?.path).toBe(paths.at(-1));
    const second = await open('path=/a', first.ready.id);
    const events = await second.untilCount('change', paths.length);
    expect(events.map(({ data }) => data.new.text)).toEqual(paths);
    const third = await open('path=/a', events.at(-2)!.id);
    expect((await third.untilCount('change', 1))[0]!.id).toBe(events.at(-1)!.id);
    expect([...second.all('gap'), ...third.all('gap')]).toEqual([]);
  },
);

test('its paths are recorded for an hour after it ends, and a later resume reports the gap', async () => {
  const clock = installTestClock();
  const first = await open('path=/a');
  await set('/a/x', 'two');
  const [last] = await first.untilCount('change', 1);
  const tidyAfter = async (ms: number): Promise<boolean> => {
    await clock.advance(ms);
    clusterWatches.made('main')!.maintain();
    return clusterRecorder.made('main')!.hasWatcher;
  };
  expect(await tidyAfter(2 * hourMs)).toBe(true);
  first.close();
  expect([await tidyAfter(hourMs / 2), await tidyAfter(hourMs / 2)]).toEqual([true, false]);
  await set('/a/x', 'three');
  const second = await open('path=/a', last!.id);
  expect((await second.untilCount('gap', 1))[0]!.data).toMatchObject({ compared: false });
});

test.each([
  [{}, /Give 1 to 100 paths.*there are 0/],
  [{ path: 'a' }, /Not a path/],
  [{ path: '/a', mode: 'all' }, /one of value, children, node, subtree; it is "all"/],
  [{ path: '/a', lastEventId: 'x:1' }, /Last-Event-ID.*"x:1"/],
])('refuses %j', async (query, message) => {
  const { status, body } = await callRoute(stream.GET, 'GET', 'main', { query: invalid(query) });
  expect([status, body.error!.message]).toEqual([400, expect.stringMatching(message)]);
});
