import { beforeEach, describe, expect, test } from 'vitest';
import * as acl from '@/app/api/clusters/[cluster]/acl/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import { watchLimits } from '@/lib/api/watch-modes';
import { dayMs, minuteMs } from '@/lib/base/duration';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { callRoute } from '../../../../support/console-host';
import { client, clock, closedAcl, create, me, proxy, restart, set, start, useScene } from './scene';
import { longTest } from '../../../../support/wait';

useScene();

describe.each([
  ['recursive watches', []],
  ['one-time watches', [ops.addWatch.code, ops.removeWatches.code]],
])('with %s', (_, refused) => {
  beforeEach(() => {
    proxy.refuseOps(refused);
    start();
  });

  test('a subtree reports each change with its old value, and nothing outside it', async () => {
    expect(await me.add({ path: '/config' })).toMatchObject({ mode: 'subtree', znodes: 4, leavesOut: null });
    const steps = [
      [() => set('/other', 'y').then(() => set('/config/b/c', '3')), 'set /config/b/c 2 → 3'],
      [() => create('/config/b/d', 'new'), 'create /config/b/d new'],
      [() => create('/config/b/d/e', 'deep'), 'create /config/b/d/e deep'],
      [() => set('/config/b/d/e', 'deeper'), 'set /config/b/d/e deep → deeper'],
      [() => client.delete('/config/a', -1), 'delete /config/a 1'],
      [() => create('/config/a', 'back'), 'create /config/a back'],
    ] as const;
    for (const [change, line] of steps) {
      await change();
      await me.untilLine(line);
    }
    expect(await me.lines()).toEqual(steps.map(([, line]) => line));
    expect((await me.list()).watches).toMatchObject([{ znodes: 6, unread: 6 }]);
  });

  test('each mode reports its own changes, also of a znode that does not exist yet', async () => {
    await me.add({ path: '/config', mode: 'children' });
    await me.add({ path: '/config/b', mode: 'value' });
    await me.add({ path: '/later/x', mode: 'node' });
    await Promise.all([
      set('/config', 'v'),
      set('/config/a', '5'),
      set('/config/b', 'b'),
      create('/config/b/n'),
    ]);
    await Promise.all([create('/config/n', 'n'), create('/later'), create('/later/x', 'x')]);
    await me.untilLine('create /later/x x');
    await create('/later/x/y', 'y');
    await me.untilLine('create /later/x/y y');
    expect(await me.lines('/config')).toEqual(['create /config/n n']);
    expect(await me.lines('/config/b')).toEqual([expect.stringMatching(/^set \/config\/b .*b$/)]);
  });

  test('after a restart it reports the net changes and the gap, and keeps the read position', async () => {
    await me.add({ path: '/config' });
    await set('/config/a', '2');
    await me.untilLine('set /config/a 1 → 2');
    await me.markSeen((await me.list()).position);
    await restart(() =>
      Promise.all([
        set('/config/a', '3'),
        set('/config/a', '4'),
        client.delete('/config/b/c', -1),
        create('/config/n', 'n'),
      ]),
    );
    await me.untilState('/config', 'active');
    const lines = await me.lines();
    expect(lines.at(-1)).toBe('gap / compared');
    expect(lines.slice(1, -1).sort()).toEqual([
      'create /config/n n',
      'delete /config/b/c 2',
      'set /config/a 2 → 4 +1',
    ]);
    expect(lines[1]).toMatch(/^delete/);
    expect((await me.list()).unread).toBe(3);
    await set('/config/n', 'm');
    await me.untilLine('set /config/n n → m');
  });

  test('adding, narrowing and removing watches loses no change of the others', async () => {
    await me.add({ path: '/config/b', mode: 'node' });
    await me.add({ path: '/config' });
    await me.add({ path: '/other' });
    await me.add({ path: '/config', mode: 'value' });
    await me.remove('/other');
    await me.add({ path: '/config/a', mode: 'value' });
    await Promise.all([set('/config', 'v'), create('/config/b/n', 'n'), set('/config/a', '2')]);
    await expect.poll(async () => (await me.rows()).filter(({ kind }) => kind !== 'gap').length).toBe(3);
    expect(await me.lines('/config/a')).not.toContain('gap / compared');
    expect(await me.lines()).toEqual(expect.arrayContaining(['create /config/b/n n', 'set /config/a 1 → 2']));
  });

  test('a child that comes and goes in one transaction is shown or counted', async () => {
    await me.add({ path: '/config' });
    const at = '/config/brief';
    await client.multi([
      { op: 'create', path: at, data: null, acl: openAcl, flags: 0 },
      { op: 'delete', path: at, version: -1 },
    ]);
    await me.untilLine(refused.length === 0 ? `delete ${at} ? +1` : 'gap /config compared +2');
  });

  test('a brief child with its own watch has a row, and does not count as missed too', async () => {
    await me.add({ path: '/config', mode: 'children' });
    await me.add({ path: '/config/watched', mode: 'value' });
    await client.multi(
      ['/config/watched', '/config/other'].flatMap((path) => [
        { op: 'create' as const, path, data: null, acl: openAcl, flags: 0 },
        { op: 'delete' as const, path, version: -1 },
      ]),
    );
    await expect.poll(() => me.lines('/config')).toContainEqual(expect.stringMatching(/^gap .*\+/));
    expect((await me.lines('/config')).filter((line) => line.includes('+'))).toEqual([
      'delete /config/watched ? +1',
      'gap /config compared +2',
    ]);
  });

  test('a busy znode is read a few times, and its rows account for every write', async () => {
    await me.add({ path: '/config' });
    let reads = 0;
    proxy.onFrame(
      (frame) => void (reads += Number(frame.length > 8 && frame.readInt32BE(4) === ops.getData.code)),
    );
    const began = performance.now();
    for (let count = 1; count <= 1_000; count += 1) await set('/config/a', `v${count}`);
    await expect.poll(async () => (await me.rows()).at(-1)?.preview?.after).toBe('v1000');
    expect((await me.rows()).reduce((sum, row) => sum + 1 + row.recorded!.thinned, 0)).toBe(1_000);
    expect(reads).toBeGreaterThan(0);
    // The credit of a quiet znode, then five a second. A read can also find that nothing is new.
    expect(reads).toBeLessThan(2 * (22 + (performance.now() - began) / 200));
  });
});

test(
  'a subtree above the limit says so, reports every change, and never guesses an old value',
  longTest,
  async () => {
    start();
    const value = Buffer.alloc(1_000_000, 'x');
    await create('/big');
    const names = Array.from(
      { length: Math.ceil(watchLimits.bytes / value.length) + 2 },
      (_, n) => `/big/${n}`,
    );
    for (const name of names) await client.create(name, value, openAcl, 'persistent');
    const { leavesOut } = await me.add({ path: '/big' });
    expect(leavesOut).toEqual({
      what: 'oldValues',
      limit: watchLimits.bytes,
      unit: 'bytes',
      isShared: false,
    });
    await Promise.all(names.map((name) => set(name, 'small')));
    await expect.poll(async () => (await me.rows()).length).toBe(names.length);
    const rows = await me.rows();
    expect(new Set(rows.map(({ kind }) => kind))).toEqual(new Set(['set']));
    expect(rows.filter(({ preview }) => preview?.unknown === 'old')).toHaveLength(3);
    await restart(() => set(names[0]!, 'again'));
    await me.untilLine('gap /big');
  },
);

test('a flood becomes a gap of its own watch, with the net changes', longTest, async () => {
  start();
  await me.add({ path: '/config' });
  await me.add({ path: '/other' });
  const paths = Array.from({ length: 9_000 }, (_, n) => `/config/${n}`);
  await client.multi(paths.map((at) => ({ op: 'create', path: at, data: null, acl: openAcl, flags: 0 })));
  await set('/other', 'y');
  await expect
    .poll(async () => (await me.page({ watch: '/config', limit: 1 })).changes[0]?.recorded!.compared)
    .toBe(true);
  const created = [...recordedHistoryOf.made('main')!.find({ kinds: ['create'] })].flat();
  expect(created.map((one) => one.path).sort()).toEqual(paths.sort());
  expect(await me.lines('/other')).toEqual(['set /other x → y']);
});

test('a znode that is created in a gap, and written before the comparison finds it, is a creation', async () => {
  start();
  await me.add({ path: '/config' });
  await me.add({ path: '/config/b' });
  proxy.delayReplies(100);
  const sent = (code: number): Promise<unknown> =>
    new Promise((resolve) =>
      proxy.onFrame((frame) => frame.readInt32BE(4) === code && resolve(client.sync('/'))),
    );
  const write = async (): Promise<void> => {
    // The removal of the inner watch is a gap of the outer one, which is then set again.
    await sent(ops.removeWatches.code);
    await Promise.all([sent(ops.addWatch.code), create('/config/b/new', '1')]);
    await set('/config/b/new', '2');
  };
  await Promise.all([write(), me.remove('/config/b')]);
  await expect
    .poll(async () => (await me.lines('/config')).filter((line) => line.includes('/new')).join('\n'))
    .toMatch(/^create \/config\/b\/new/m);
});

test('below a chroot, paths are relative', async () => {
  start({ chroot: '/config' });
  await me.add({ path: '/' });
  await Promise.all([set('/other', 'y'), set('/config/b/c', '3')]);
  await me.untilLine('set /b/c 2 → 3');
  await restart(() => client.delete('/config/a', -1), { chroot: '/config' });
  await me.untilState('/', 'active');
  expect(await me.lines()).toEqual(['set /b/c 2 → 3', 'delete /a 1', 'gap / compared']);
});

test('the console’s own changes have their author, also a new ACL, which no watch reports', async () => {
  start();
  await me.add({ path: '/config' });
  const headers = { 'x-forwarded-user': 'ann' };
  await callRoute(data.PUT, 'PUT', 'main', {
    headers,
    body: { path: '/config/a', data: 'Mg==', version: 0 },
  });
  await me.untilLine('set /config/a 1 → 2');
  const entry = { scheme: 'world', id: 'anyone', permissions: ['READ', 'ADMIN'] } as const;
  await callRoute(acl.PUT, 'PUT', 'main', {
    headers,
    body: { path: '/config/a', acl: [entry], aversion: 0 },
  });
  await me.untilLine('acl /config/a');
  await expect.poll(async () => (await me.rows()).map(({ name }) => name)).toEqual(['ann', 'ann']);
});

test('znodes that an ACL hides are counted, and opening one is not a creation', async () => {
  start();
  await client.create(
    '/config/closed',
    Buffer.from('c'),
    [...closedAcl, { perms: 16, scheme: 'world', id: 'anyone' }],
    'persistent',
  );
  expect(await me.add({ path: '/config' })).toMatchObject({ unreadable: 1 });
  await me.put({ path: '/config/closed' });
  await me.untilState('/config/closed', 'denied');
  await restart(() => client.setACL('/config/closed', openAcl, -1));
  expect(await me.untilState('/config', 'active')).toMatchObject({ unreadable: 0 });
  await set('/config/closed', 'd');
  await me.untilLine('set /config/closed c → d');
  expect((await me.rows()).map(({ kind }) => kind)).not.toContain('create');
});

test('another client’s new ACL is found within a minute, also if it locks the console out', async () => {
  start();
  await me.add({ path: '/config' });
  await client.setACL('/config/a', [{ perms: 1, scheme: 'world', id: 'anyone' }], -1);
  await client.setACL('/config/b/c', closedAcl, -1);
  await clock.advance(minuteMs);
  await expect.poll(async () => (await me.lines()).sort()).toEqual(['acl /config/a', 'acl /config/b/c']);
  expect(await me.list()).toMatchObject({ unread: 2, watches: [{ unreadable: 1, znodes: 4 }] });
  await client.delete('/config/b/c', -1);
  await clock.advance(minuteMs);
  await expect.poll(async () => (await me.list()).watches).toMatchObject([{ unreadable: 0, znodes: 3 }]);
});

test('a watch that starts late says from when to when it was not running', async () => {
  proxy.refuse(true);
  start();
  await me.put({ path: '/config' });
  await clock.advance(minuteMs);
  proxy.refuse(false);
  const { since } = await me.untilState('/config', 'active');
  await expect
    .poll(async () => (await me.list()).watches[0]!.pause)
    .toEqual({ from: since, to: expect.any(Number) });
});

test('a lost connection shows as offline, and then as a gap with its net changes', async () => {
  start();
  await me.add({ path: '/config' });
  proxy.refuse(true);
  proxy.cut();
  await me.untilState('/config', 'offline');
  await set('/config/a', '2');
  proxy.refuse(false);
  await me.untilState('/config', 'active');
  expect(await me.lines()).toEqual(['set /config/a 1 → 2', 'gap / compared']);
  const { body } = await callRoute(changes.GET, 'GET', 'main', { query: { by: 'all', path: '/other' } });
  expect(body).toMatchObject({ changes: [], certainty: { reasons: expect.arrayContaining(['notWatched']) } });
});

test('a watch that nobody opens pauses, ends its upstream watch, and resumes when it is saved', async () => {
  start();
  await me.add({ path: '/config' });
  await restart(() => clock.advance((watchLimits.idleDays - 1) * dayMs));
  await me.untilState('/config', 'active');
  await restart(() => clock.advance(watchLimits.idleDays * dayMs));
  expect((await me.list()).watches).toMatchObject([{ state: 'paused', pause: { to: null } }]);
  expect(clusterRecorder.made('main')?.hasWatcher).toBe(false);
  expect((await me.add({ path: '/config' })).pause).toEqual({
    from: expect.any(Number),
    to: expect.any(Number),
  });
  await set('/config/a', '2');
  await me.untilLine('set /config/a 1 → 2');
});

test('bad input names the limit and the value, and changes nothing', async () => {
  start();
  const many = Array.from({ length: watchLimits.watches }, (_, n) => ({
    path: `/w${n}`,
    mode: 'value' as const,
  }));
  expect((await me.put(...many)).status).toBe(200);
  const messageOf = async (...wanted: { path: string }[]) => (await me.put(...wanted)).body.error!.message;
  expect(await messageOf({ path: '/w0' }, { path: '/more' })).toMatch(
    /at most 100 watches on main; this would be 101/,
  );
  expect(await messageOf({ path: `/${'a'.repeat(5_000)}` })).toMatch(
    /at most 4096 characters; this one has 5001/,
  );
  expect(await messageOf({ path: '/a/' })).toContain('ends with /');
  expect((await me.list()).watches.map(({ mode }) => mode)).toEqual(many.map(({ mode }) => mode));
});
