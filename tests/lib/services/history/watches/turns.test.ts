import { beforeEach, describe, expect, test } from 'vitest';
import { minuteMs } from '@/lib/base/duration';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { createChildren } from '../../../../support/other-client';
import { plant } from '../../../../support/plant';
import { client, clock, create, me, proxy, set, start, useScene } from './scene';

useScene();

const names = (count: number): string[] => Array.from({ length: count }, (_, n) => `n${n}`);
const readCodes: readonly number[] = [ops.exists, ops.getData, ops.getACL, ops.getChildren2].map(
  ({ code }) => code,
);

function onRead(listener: (path: string, code: number) => void): void {
  proxy.onFrame((frame) => {
    const code = frame.readInt32BE(4);
    if (readCodes.includes(code)) listener(frame.toString('utf8', 12, 12 + frame.readInt32BE(8)), code);
  });
}

/** Resolves when the history has everything so far, also the missed children. */
const settled = () => expect.poll(() => clusterRecorder.made('main')!.catchUp({ stats: [] })).toBe(true);
const idsOf = (kind: 'set' | 'gap' | 'create', path: string): number[] =>
  [...recordedHistoryOf.made('main')!.find({ kinds: [kind] })]
    .flat()
    .flatMap((one) => (one.path.startsWith(path) ? one.id : []));

describe('beside a large watch', () => {
  beforeEach(async () => {
    await create('/large');
    start();
  });

  test('a quiet znode is read before the backlog of the other', async () => {
    await me.add({ path: '/large' });
    await me.add({ path: '/other' });
    await client.multi([
      ...names(1_000).map((name) => ({
        op: 'create' as const,
        path: `/large/${name}`,
        data: null,
        acl: openAcl,
        flags: 0,
      })),
      { op: 'setData', path: '/other', data: Buffer.from('y'), version: -1 },
    ]);
    await expect.poll(() => idsOf('create', '/large').length).toBe(1_000);
    const [quiet] = idsOf('set', '/other');
    // The events can arrive in several packets, with a batch after each.
    expect(idsOf('create', '/large').filter((id) => id < quiet!).length).toBeLessThan(300);
  });

  test('a new watch is read before the first read of the other ends', async () => {
    await createChildren(client, '/large', names(1_500));
    const values: string[] = [];
    onRead((path, code) => code === ops.getData.code && values.push(path));
    await me.put({ path: '/large' }, { path: '/other' });
    expect(await me.untilState('/large', 'active')).toMatchObject({ znodes: 1_501, bytes: 0 });
    expect(values).toContain('/other');
    expect(values.slice(0, values.indexOf('/other')).length).toBeLessThan(200);
    // Its Stat, and then its value.
    expect(await me.untilState('/other', 'active')).toMatchObject({ bytes: 1, readsPerMinute: 2 });
  });

  test('after a lost connection, a small watch has its own gap before the other is compared', async () => {
    await createChildren(client, '/large', names(1_000));
    for (const path of ['/large', '/other', '/config']) await me.add({ path });
    proxy.refuse(true);
    proxy.cut();
    await me.untilState('/other', 'offline');
    await Promise.all([set('/large/n0', 'y'), set('/other', 'y')]);
    proxy.refuse(false);
    await me.untilState('/large', 'active');
    expect(await me.lines('/other')).toEqual(['set /other x → y', 'gap /other compared']);
    expect(await me.lines('/config')).toEqual([]);
    expect(idsOf('gap', '/other')[0]).toBeLessThan(idsOf('set', '/large')[0]!);
  });

  test('only a flooded watch is behind, and it keeps its gap when it ignores the flood', async () => {
    await plant(client, { '/large/flag': 'on', '/large/gone': 'x', '/large/locks': null });
    await me.add({ path: '/large' });
    await me.add({ path: '/other' });
    const behind = async () =>
      (await me.list()).watches.filter((one) => one.behindSince !== null).map(({ path }) => path);
    // The comparison cannot end before the watch was changed.
    proxy.delayReplies(200);
    await client.multi([
      ...names(9_000).map((name) => ({
        op: 'create' as const,
        path: `/large/locks/${name}`,
        data: null,
        acl: openAcl,
        flags: 0,
      })),
      { op: 'setData', path: '/large/flag', data: Buffer.from('off'), version: -1 },
      { op: 'delete', path: '/large/gone', version: -1 },
    ]);
    await expect.poll(behind).toEqual(['/large']);
    await me.add({ path: '/large', ignored: ['/large/locks'] });
    proxy.delayReplies(0);
    await expect
      .poll(async () => (await me.lines('/large')).sort())
      .toEqual(['delete /large/gone x', 'gap /large compared', 'set /large/flag on → off']);
    await expect.poll(behind).toEqual([]);
    expect(idsOf('create', '/large/locks').length).toBeLessThan(9_000);
  });
});

describe.each([
  ['recursive watches', []],
  ['one-time watches', [ops.addWatch.code, ops.removeWatches.code]],
])('an ignored subtree with %s', (_, refused) => {
  beforeEach(() => {
    proxy.refuseOps(refused);
    start();
  });

  test('is never read, and is no missed child', async () => {
    const read: string[] = [];
    onRead((path) => read.push(path));
    expect(await me.add({ path: '/config', ignored: ['/config/b', '/config/child'] })).toMatchObject({
      znodes: 2,
    });
    await Promise.all([
      set('/config/b/c', '3'),
      create('/config/b/d'),
      create('/config/child'),
      create('/config/n', 'n'),
    ]);
    await me.untilLine('create /config/n n');
    await clock.advance(minuteMs);
    await settled();
    expect(await me.lines()).toEqual(['create /config/n n']);
    proxy.cut();
    await set('/config/a', '2');
    await me.untilLine('set /config/a 1 → 2');
    await settled();
    expect(read.filter((path) => /^\/config\/(b|child)/.test(path))).toEqual([]);
  });

  test('can be a pattern, which also covers znodes that are created later', async () => {
    await plant(client, { '/dubbo/user/consumers/c1': '', '/dubbo/order.A/providers/p1': '' });
    await plant(client, { '/dubbo/user/providers': '' });
    const read: string[] = [];
    onRead((path) => read.push(path));
    const ignored = ['/dubbo/*/consumers', '/dubbo/order.*'];
    expect(await me.add({ path: '/dubbo', ignored })).toMatchObject({ ignored, znodes: 3 });
    await create('/dubbo/pay', 's');
    await me.untilLine('create /dubbo/pay s');
    await settled();
    await plant(client, { '/dubbo/pay/consumers/c1': '', '/dubbo/order.B/providers': '' });
    await client.delete('/dubbo/user/consumers/c1', -1);
    await create('/dubbo/user/providers/p1', 'p');
    await me.untilLine('create /dubbo/user/providers/p1 p');
    await clock.advance(minuteMs);
    await settled();
    expect(await me.lines()).toEqual(['create /dubbo/pay s', 'create /dubbo/user/providers/p1 p']);
    expect(read.filter((path) => /consumers|order/.test(path))).toEqual([]);
  });

  test('is still read for another watch', async () => {
    await me.add({ path: '/config', ignored: ['/config/b'] });
    await me.add({ path: '/config/b' });
    await set('/config/b/c', '3');
    await me.untilLine('set /config/b/c 2 → 3', '/config/b');
    expect(await me.lines('/config')).toEqual([]);
  });

  test('can be added and removed without a lost value or an invented creation', async () => {
    await me.add({ path: '/config' });
    await me.add({ path: '/config', ignored: ['/config/b'] });
    await set('/config/a', '2');
    await me.untilLine('set /config/a 1 → 2');
    await settled();
    expect(await me.add({ path: '/config', ignored: [] })).toMatchObject({ znodes: 4 });
    await set('/config/b/c', '3');
    await me.untilLine('set /config/b/c 2 → 3');
    await settled();
    expect(await me.lines()).toEqual(['set /config/a 1 → 2', 'set /config/b/c 2 → 3']);
  });
});
