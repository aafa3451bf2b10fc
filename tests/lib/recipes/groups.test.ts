import { expect, test, vi } from 'vitest';
import { createClient } from '@/lib/client/create-client';
import { openAcl } from '@/lib/protocol/data';
import { DoubleBarrier } from '@/lib/recipes/barrier';
import { Configuration } from '@/lib/recipes/configuration';
import { registerInstance } from '@/lib/recipes/discovery';
import { Lock } from '@/lib/recipes/lock';
import { Group, IdTaken } from '@/lib/recipes/membership';
import { openStage } from '../../support/recipe-stage';
import { until } from '../../support/wait';

/** Edge cases of groups and barriers, on a real server. */

const text = (value: string): Buffer => Buffer.from(value);

test('rejects a duplicate member ID, and notifies a member whose ID is taken over', async () => {
  const stage = await openStage();
  const [a, b] = await Promise.all([stage.client(), stage.client()]);
  // The wait for a taken ID follows the session timeout. A session that is really this short could expire.
  vi.spyOn(b.client, 'status', 'get').mockReturnValue({ ...b.client.status, timeoutMs: 400 });
  const first = await new Group(a.client, '/g').join('one', text('a'));
  await expect(new Group(b.client, '/g').join('one', text('b'))).rejects.toThrow(IdTaken);
  await first.leave();
  const faults: unknown[] = [];
  await new Group(b.client, '/g').join('one', text('b'), (error) => faults.push(error));
  // Deletes the member's znode and atomically creates one with the same name from another session.
  const taken = { path: '/g/one', data: text('a'), acl: [...openAcl], flags: 1 };
  await a.client.multi([
    { op: 'delete', path: '/g/one', version: -1 },
    { op: 'create', ...taken },
  ]);
  await until('the member is notified', () => faults.find((error) => error instanceof IdTaken));
  await a.client.delete('/g/one', -1);
  await until('it is back', async () =>
    (await a.client.exists('/g/one')).value?.ephemeralOwner === b.client.status.sessionId ? true : undefined,
  );
});

test('a removed member rejoins with its current value', async () => {
  const stage = await openStage();
  const [a, b] = await Promise.all([stage.client(), stage.client()]);
  const joined = await new Group(a.client, '/g').join('one', text('old'));
  await joined.update(text('new'));
  const before = (await b.client.exists('/g/one')).value!.czxid;
  await b.client.delete('/g/one', -1);
  await until('it is back', async () => {
    const stat = (await b.client.exists('/g/one')).value;
    return stat !== null && stat.czxid > before ? true : undefined;
  });
  expect((await b.client.getData('/g/one')).value.data?.toString()).toBe('new');
});

test('follows a group of 6,000 members', async () => {
  const stage = await openStage();
  const [many, one, watcher] = await Promise.all([stage.client(), stage.client(), stage.client()]);
  const group = new Group(watcher.client, '/g');
  await new Group(one.client, '/g').join('last', text(''));
  let seen: readonly string[] = [];
  const faults: unknown[] = [];
  const subscription = group.follow(
    (members) => (seen = members.map(({ id }) => id)),
    (error) => faults.push(error),
  );
  for (let from = 0; from < 6_000; from += 1_000) {
    const ids = Array.from({ length: 1_000 }, (_, index) => `m${from + index}`);
    await many.client.multi(
      ids.map((id) => ({ op: 'create', path: `/g/${id}`, data: null, acl: [...openAcl], flags: 1 }) as const),
    );
  }
  const state = () => ({ seen: seen.length, faults, connection: watcher.client.status.state });
  await expect.poll(state, { timeout: 90_000 }).toEqual({ seen: 6_001, faults: [], connection: 'connected' });
  subscription.end();
});

test('a late participant joins the barrier round in progress', async () => {
  const stage = await openStage();
  const clients = await Promise.all([1, 2, 3].map(() => stage.client()));
  const [first, second, late] = clients.map(
    ({ client }, index) => new DoubleBarrier(client, '/both', `p${index}`, 2),
  );
  await Promise.all([first!.enter(), second!.enter()]);
  await late!.enter();
  let haveLeft = false;
  const leaving = Promise.all([first!.leave(), second!.leave()]).then(() => (haveLeft = true));
  await until('two have left', async () =>
    (await clients[2]!.client.getChildren('/both')).value.children.length === 2 ? true : undefined,
  );
  expect(haveLeft).toBe(false);
  await late!.leave();
  await leaving;
});

test('rejects an ID that is not a valid znode name, and suggests an encoded one', async () => {
  const stage = await openStage();
  const { client } = await stage.client();
  const address = 'http://shop-1:8080/api';
  const advice = 'it has a slash. Use "http%3A%2F%2Fshop-1%3A8080%2Fapi".';
  await expect(new Group(client, '/g').join(address, text(''))).rejects.toThrow(advice);
  await expect(registerInstance(client, '/g', { id: address, address, weight: 1 })).rejects.toThrow(advice);
  await expect(new DoubleBarrier(client, '/b', address, 1).enter()).rejects.toThrow(advice);
  await expect(new DoubleBarrier(client, '/b', 'ready', 1).enter()).rejects.toThrow(
    'the recipe uses this name itself',
  );
  await expect(new Group(client, '/g').join('..', text(''))).rejects.toThrow('a relative name');
  await expect(new Group(client, '/g').join('', text(''))).rejects.toThrow('it is empty');
  expect((await client.getChildren('/')).value.children).toEqual(['zookeeper']);
});

test('persistent znodes do not count as participants and are not replaced', async () => {
  const stage = await openStage();
  const [a, b] = await Promise.all([stage.client(), stage.client()]);
  for (const path of ['/both', '/both/settings', '/both/a'])
    await a.client.create(path, text('kept'), openAcl, 'persistent');
  await expect(new DoubleBarrier(a.client, '/both', 'a', 2).enter()).rejects.toThrow(IdTaken);
  await expect(new Group(a.client, '/both').join('a', text(''))).rejects.toThrow('it is not ephemeral');
  expect((await a.client.getData('/both/a')).value.data?.toString()).toBe('kept');
  const one = new DoubleBarrier(a.client, '/both', 'one', 2);
  const two = new DoubleBarrier(b.client, '/both', 'two', 2);
  await Promise.all([one.enter(), two.enter()]);
  await Promise.all([one.leave(), two.leave()]);
});

test('rejects the first of two participants with the same ID instead of leaving it waiting', async () => {
  const stage = await openStage();
  const [a, b, c] = await Promise.all([stage.client(), stage.client(), stage.client()]);
  const first = new DoubleBarrier(a.client, '/both', 'same', 2).enter();
  await until('it waits', async () => (await b.client.exists('/both/same')).value ?? undefined);
  const second = new DoubleBarrier(b.client, '/both', 'same', 2).enter();
  await expect(first).rejects.toThrow('each participant needs a unique id');
  await Promise.all([second, new DoubleBarrier(c.client, '/both', 'other', 2).enter()]);
});

test('groups and barriers work at the path / below a chroot', async () => {
  const stage = await openStage();
  const { client } = await stage.client();
  for (const path of ['/group', '/barrier']) await client.create(path, null, openAcl, 'persistent');
  const [group, barrier] = ['/group', '/barrier'].map((path) => createClient(client.status.member + path));
  for (const one of [group!, barrier!]) one.connect();
  const seen: string[][] = [];
  new Group(group!, '/').follow((members) => seen.push(members.map(({ id }) => id)));
  await new Group(group!, '/').join('a', text(''));
  await until('it is seen', () => (seen.at(-1)?.join() === 'a' ? true : undefined));
  const both = new DoubleBarrier(barrier!, '/', 'a', 1);
  await both.enter();
  await both.leave();
  await Promise.all([group!.close(), barrier!.close()]);
});

test('following a group creates it, and reports it again only after a change', async () => {
  const stage = await openStage();
  const [watcher, a] = await Promise.all([stage.client(), stage.client()]);
  const seen: string[] = [];
  new Group(watcher.client, '/new/group').follow((members) => seen.push(members.map(({ id }) => id).join()));
  await until('it is there', async () => (await a.client.exists('/new/group')).value ?? undefined);
  await watcher.cut();
  await new Group(a.client, '/new/group').join('a', text(''));
  await until('the member is seen', () => seen.includes('a') || undefined);
  expect(seen).toEqual(['', 'a']);
});

test('reports a deleted group as empty, even if one of its members was unreadable', async () => {
  const stage = await openStage();
  const [watcher, a] = await Promise.all([stage.client(), stage.client()]);
  const seen: string[] = [];
  const faults: unknown[] = [];
  await a.client.create('/g', null, openAcl, 'persistent');
  await a.client.create('/g/a', text(''), openAcl, 'ephemeral');
  const closed = [{ perms: 31, scheme: 'digest', id: 'alice:zCF1zTmRqJrTnjnoHKyrTWIPGbI=' }];
  await a.client.create('/g/hidden', text(''), closed, 'ephemeral');
  const group = new Group(watcher.client, '/g');
  group.follow(
    (members) => seen.push(members.map(({ id }) => id).join()),
    (error) => faults.push(error),
  );
  await until('the other member is seen', () => (seen.at(-1) === 'a' && faults.length > 0) || undefined);
  await a.client.multi(
    ['/g/a', '/g/hidden', '/g'].map((path) => ({ op: 'delete', path, version: -1 }) as const),
  );
  await until('it is reported empty', () => seen.includes('') || undefined);
});

test('reports a configuration once, and rejects a stale publish after it was recreated', async () => {
  const stage = await openStage();
  const [reader, operator] = await Promise.all([stage.client(), stage.client()]);
  await operator.client.create('/limits', text('100'), openAcl, 'persistent');
  const limits = new Configuration(reader.client, '/limits');
  const heard: (string | undefined)[] = [];
  limits.subscribe((found) => heard.push(found?.data.toString()));
  await until('it is heard', () => heard.length === 1 || undefined);
  await reader.cut();
  const before = await limits.read();
  await operator.client.multi([
    { op: 'delete', path: '/limits', version: -1 },
    { op: 'create', path: '/limits', data: text('5'), acl: [...openAcl], flags: 0 },
  ]);
  await expect(limits.publish(text('101'), before)).rejects.toThrow('it was deleted and recreated');
  await until('the new one is heard', () => heard.length === 2 || undefined);
  expect(heard).toEqual(['100', '5']);
  await limits.publish(text('6'), await limits.read());
  await until('the next one is heard', () => heard.length === 3 || undefined);
});

test('reports a missing chroot with advice to create it', async () => {
  const stage = await openStage();
  const { client } = await stage.client();
  const inside = createClient(`${client.status.member}/missing/root`);
  inside.connect();
  await expect(new Lock(inside, '/lock').acquire()).rejects.toThrow(
    'NONODE for /missing/root: this is the chroot of the connection; create it first',
  );
  await inside.close();
});
