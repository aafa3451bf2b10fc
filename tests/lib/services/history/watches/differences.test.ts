import { gzipSync } from 'node:zlib';
import { beforeEach, expect, test } from 'vitest';
import { minuteMs } from '@/lib/base/duration';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { openAcl } from '@/lib/protocol/data';
import { rulesWith } from '../../../../support/people';
import { client, clock, closedAcl, create, me, set, start, useScene } from './scene';

useScene();

const watch = '/config';
let marks = 0;

/** Resolves when the watch has every earlier change. */
async function recorded(): Promise<void> {
  const path = `/config/mark/${(marks += 1)}`;
  await create(path, 'mark');
  await me.untilLine(`create ${path} mark`);
  await client.delete(path, -1);
  await me.untilLine(`delete ${path} mark`);
}

async function read(): Promise<void> {
  await recorded();
  await me.markSeen((await me.list()).position);
}

const znodes = async (q?: string) => (await me.differences({ watch, ...(q && { q }) })).znodes;

/** A slow search ends its page early. */
async function every(query: object, before?: number): Promise<string[]> {
  const { changes, next } = await me.listed({ watch, ...query, ...(before && { before }) });
  return [...changes.map(({ kind, path }) => `${kind} ${path}`), ...(next ? await every(query, next) : [])];
}

async function mask(path: string): Promise<void> {
  const { settings } = consoleHost();
  const { masked } = rulesWith([], { masked: [{ paths: [path] }] });
  await setConfiguredSettings({ ...settings, access: { ...settings.access, masked } });
}

beforeEach(async () => {
  await create('/config/mark');
  start();
  await me.add({ path: watch });
});

test('a setting is found behind locks, by its path and by both of its values', async () => {
  await set('/config/a', 'pool=20\nhost=db');
  await read();
  for (const size of [30, 5]) {
    await set('/config/a', `pool=${size}\nhost=db`);
    await recorded();
  }
  for (let count = 0; count < 150; count += 1) {
    await create(`/config/b/job-${count}`, 'worker');
    await client.delete(`/config/b/job-${count}`, -1);
  }
  await recorded();
  const all = await me.differences({ watch });
  expect(all.znodes).toMatchObject([
    { path: '/config/a', writes: 2, preview: { field: 'pool', before: '20', after: '5' } },
  ]);
  expect(all.groups).toContainEqual({ kind: 'passing', path: '/config/b', count: 150 });
  const locks = await me.differences({ watch, group: 'passing', path: '/config/b', limit: 2 });
  expect([locks.znodes.length, locks.more]).toEqual([2, 148]);
  for (const q of ['/A', 'pool=20', 'pool=5'])
    expect(await me.differences({ watch, q })).toMatchObject({ znodes: [{ path: '/config/a' }], groups: [] });
  expect(await znodes('pool=30')).toEqual([]);
  expect(await every({ q: 'pool=30' })).toEqual(['set /config/a', 'set /config/a']);
  expect(await every({ kinds: 'set', from: all.znodes[0]!.at })).toEqual(['set /config/a']);
  expect(await every({ hide: '/config/b\n/config/mark' })).toHaveLength(3);
  expect(await every({ by: 'console' })).toEqual([]);
});

test('a flag that is as before is no difference, unless it is masked', async () => {
  for (const value of ['on', '1']) {
    await set('/config/a', value);
    await recorded();
  }
  const open = await me.differences({ watch });
  expect([open.znodes, open.groups[0]]).toEqual([[], { kind: 'same', path: watch, count: 1 }]);
  await mask('/config/a');
  expect(await znodes()).toMatchObject([{ preview: { omitted: 'masked' } }]);
});

test('a new value does not hide a new ACL', async () => {
  await read();
  await client.setACL('/config/a', [...openAcl, ...closedAcl], -1);
  await Promise.all([set('/config/a', 'new'), set('/config/b/c', 'new')]);
  await recorded();
  const rows = (await znodes()).map(({ kind, path, hasOtherAcl }) => `${kind} ${path} ${hasOtherAcl}`);
  expect(rows.toSorted()).toEqual(['set /config/a true', 'set /config/b/c false']);
});

test('a search finds nothing in a value that is masked, or that the console may no longer read', async () => {
  await Promise.all([set('/config/a', 'hunter2'), set('/config/b/c', 'hunter3')]);
  await recorded();
  const found = async () => [(await znodes('hunter')).length, (await every({ q: 'hunter' })).length];
  expect(await found()).toEqual([2, 2]);
  await client.setACL('/config/b/c', closedAcl, -1);
  await clock.advance(minuteMs);
  await expect
    .poll(async () => (await znodes('b/c'))[0])
    .toMatchObject({ kind: 'acl', recorded: { unreadable: true } });
  expect(await found()).toEqual([1, 1]);
  await mask('/config/a');
  expect(await found()).toEqual([0, 0]);
  expect(JSON.stringify(await znodes())).not.toContain('hunter');
});

test('compressed and large values, and a znode that was created again, show their changed field', async () => {
  const json = (id: number, padding = 0) => JSON.stringify({ padding: 'x'.repeat(padding), brokerid: id });
  await client.create('/config/packed', gzipSync(json(1)), openAcl, 'persistent');
  await Promise.all([create('/config/large', json(1, 100_000)), create('/config/controller', json(1))]);
  await read();
  await Promise.all([
    client.setData('/config/packed', gzipSync(json(2)), -1),
    set('/config/large', json(2, 100_000)),
  ]);
  await client.delete('/config/controller', -1);
  await create('/config/controller', json(2));
  await recorded();
  const field = { field: 'brokerid', before: '1', after: '2' };
  expect((await znodes()).toSorted((one, other) => one.path.localeCompare(other.path))).toMatchObject([
    { path: '/config/controller', isRecreated: true, preview: field },
    { path: '/config/large', isRecreated: false, preview: field },
    { path: '/config/packed', preview: field },
  ]);
  const last = async (path: string) => (await me.rows()).findLast((row) => row.path === path)!.preview;
  expect(await last('/config/packed')).toMatchObject(field);
  expect(await last('/config/controller')).toMatchObject({ recreated: field });
  expect(await znodes('"brokerid":2')).toHaveLength(3);
});
