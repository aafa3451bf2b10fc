import { afterAll, beforeAll, expect, test } from 'vitest';
import * as acl from '@/app/api/clusters/[cluster]/acl/route';
import * as watches from '@/app/api/clusters/[cluster]/events/[stream]/route';
import type { ZooKeeperClient } from '@/lib/client/client';
import { findCluster } from '@/lib/services/core/clusters/find';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { consoleCost } from '@/lib/services/tree/live/feeds';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { fourLetter } from '../support/four-letter';
import { Browser } from '../support/live-browser';
import { describeMatrix } from '../support/extended';
import { memberKinds, startMember, type Member } from '../support/member';
import { startTcpProxy, type TcpProxy } from '../support/tcp-proxy';
import { until } from '../support/wait';

describeMatrix(memberKinds, { extended: ['zoodeck'] })('live events from %s', (kind) => {
  let member: Member;
  let proxy: TcpProxy;
  let old: TcpProxy;
  let host: ServicesHost;
  let other: ZooKeeperClient;
  const browsers: Browser[] = [];
  const browser = async (id: string = kind, lastEventId: string | null = null) => {
    const made = new Browser(id);
    browsers.push(made);
    await made.open(lastEventId);
    return made;
  };

  beforeAll(async () => {
    member = await startMember(kind);
    proxy = await startTcpProxy(member.port);
    old = await startTcpProxy(member.port);
    old.refuseOps([ops.addWatch.code, ops.setWatches2.code]);
    host = startServices([
      cluster(kind, [member.port]),
      cluster(`${kind}-proxied`, [proxy.port]),
      cluster(`${kind}-old`, [old.port]),
    ]);
    other = connectTo(member.port);
  });
  afterAll(async () => {
    for (const one of browsers) one.close();
    other?.close();
    await host?.stop();
    await proxy?.stop();
    await old?.stop();
    await member?.stop();
  });
  const create = (path: string, data: Buffer | null = null) =>
    other.create(path, data, openAcl, 'persistent');

  test('node and subtree watches report changes with Stat and zxid', async () => {
    await create('/live');
    const one = await browser();
    const set = await one.watch([
      { path: '/live', mode: 'node' },
      { path: '/live/sub', mode: 'subtree' },
    ]);
    expect(set.body.watches).toMatchObject([
      { path: '/live', active: true, reason: null },
      { path: '/live/sub', active: true, reason: null },
    ]);
    const changed = await other.setData('/live', Buffer.from('x'), -1);
    await create('/live/sub');
    await create('/live/sub/a');
    await create('/live/outside');
    await create('/live/outside/unseen');
    const event = await one.first('znode', (data) => data.kind === 'dataChanged');
    expect(event.data).toMatchObject({
      path: '/live',
      zxid: `0x${changed.zxid.toString(16)}`,
      stat: { version: 1, dataLength: 1 },
      folded: 0,
    });
    await one.first('znode', (data) => data.path === '/live/sub/a');
    await other.delete('/live/sub/a', -1);
    const deleted = await one.first('znode', (data) => data.kind === 'deleted');
    expect(deleted.data).toMatchObject({ path: '/live/sub/a', stat: null });
    // It waits for the window that the changed value opened, so it can arrive last.
    await one.first('znode', (data) => data.kind === 'childrenChanged' && data.path === '/live');
    expect(one.znodes()).toEqual(expect.arrayContaining(['childrenChanged /live', 'created /live/sub']));
    expect(one.znodes()).not.toContain('created /live/outside/unseen');
  });

  test('marks this console’s own changes, but not those of other clients', async () => {
    await create('/whose');
    const one = await browser();
    await one.watch([{ path: '/whose', mode: 'subtree' }]);
    const mine = clusterSession(findCluster(kind)).use();
    for (const [name, client] of [
      ['mine', mine],
      ['theirs', other],
    ] as const) {
      const path = `/whose/${name}`;
      await client.create(path, null, openAcl, 'persistent');
      await one.first('znode', (data) => data.kind === 'created' && data.path === path);
      await client.setData(path, Buffer.from('x'), -1);
      await one.first('znode', (data) => data.kind === 'dataChanged' && data.path === path);
      await client.delete(path, -1);
      await one.first('znode', (data) => data.kind === 'deleted' && data.path === path);
    }
    const paths = ['/whose/both-1', '/whose/both-2'];
    await mine.multi(
      paths.map((path) => ({ op: 'create2', path, data: null, acl: openAcl, flags: 0 }) as const),
    );
    await one.first('znode', (data) => data.kind === 'created' && data.path === paths[1]);
    await mine.multi(paths.map((path) => ({ op: 'delete', path, version: -1 }) as const));
    for (const path of paths)
      await one.first('znode', (data) => data.kind === 'deleted' && data.path === path);
    const reported = one.messages.filter(({ name }) => name === 'znode').map(({ data }) => data);
    const wrong = reported.filter(({ path, own }) => own !== (path !== '/whose/theirs'));
    expect(wrong).toEqual([]);
    expect(reported.length).toBeGreaterThanOrEqual(10);
  });

  test('a znode with both a node and a subtree watch still reports child changes', async () => {
    await create('/both');
    const one = await browser();
    await one.watch([
      { path: '/both', mode: 'node' },
      { path: '/both', mode: 'subtree' },
    ]);
    await create('/both/x');
    await one.first('znode', (data) => data.kind === 'childrenChanged' && data.path === '/both');
    await one.first('znode', (data) => data.kind === 'created' && data.path === '/both/x');
  });

  test('200 browsers add no watch and no read upstream', async () => {
    await create('/shared');
    const all = await Promise.all(Array.from({ length: 200 }, () => browser()));
    await Promise.all(all.map((one) => one.watch([{ path: '/shared', mode: 'subtree' }])));
    const before = await fourLetter(member.port, 'mntr');
    const metric = (text: string, name: string) =>
      Number(new RegExp(`^zk_${name}\\t(\\d+)`, 'm').exec(text)?.[1]);
    expect(consoleCost(findCluster(kind))).toMatchObject({ sessions: 1, browsers: expect.any(Number) });
    const wchc = await fourLetter(member.port, 'wchc');
    expect(wchc.split('\n').filter((line) => line.trim() === '/shared')).toHaveLength(1);
    await create('/shared/x');
    await Promise.all(all.map((one) => one.first('znode', (data) => data.path === '/shared/x')));
    const after = await fourLetter(member.port, 'mntr');
    expect(metric(after, 'num_alive_connections')).toBeLessThanOrEqual(
      metric(before, 'num_alive_connections') + 1,
    );
    // The create, one read of the Stat, pings, and the two four-letter words.
    expect(metric(after, 'packets_received') - metric(before, 'packets_received')).toBeLessThan(12);
    for (const one of all) one.close();
  });

  test('coalesces a flood of changes, and delivers the final state last', async () => {
    await create('/flood');
    const one = await browser();
    await one.watch([{ path: '/flood', mode: 'node' }]);
    await Promise.all(Array.from({ length: 500 }, () => other.setData('/flood', Buffer.from('x'), -1)));
    const seen = () => one.messages.filter((message) => message.name === 'znode');
    // Changes that arrive while the last Stat is being read are sent one window later, with the same Stat.
    await until('all 500 are reported', () => {
      const reported = seen().reduce((sum, message) => sum + 1 + (message.data.folded as number), 0);
      return reported === 500 ? true : undefined;
    });
    expect(seen().at(-1)!.data.stat.version).toBe(500);
    expect(seen().length).toBeLessThan(20);
  });

  test('a browser that reconnects gets each missed event once', async () => {
    await create('/resume');
    const one = await browser();
    const witness = await browser();
    await witness.watch([{ path: '/resume', mode: 'subtree' }]);
    await one.watch([{ path: '/resume', mode: 'subtree' }]);
    await create('/resume/seen');
    await one.first('znode', (data) => data.path === '/resume/seen');
    one.close();
    for (const name of ['a', 'b', 'c']) await create(`/resume/${name}`);
    await witness.first('znode', (data) => data.path === '/resume/c');
    const again = await browser(kind, one.lastEventId);
    expect(again.messages[0]!.data).toMatchObject({ resumed: true, stream: one.messages[0]!.data.stream });
    await again.first('znode', (data) => data.path === '/resume/c');
    expect(again.znodes()).toEqual(['created /resume/a', 'created /resume/b', 'created /resume/c']);
    await create('/resume/after');
    await again.first('znode', (data) => data.path === '/resume/after');
    const stranger = await browser(kind, 'unknown:5');
    expect(stranger.messages[0]!.data.resumed).toBe(false);
    expect((await stranger.first('dropped')).data).toEqual({ count: null, reason: 'resume' });
  });

  test('reports the console’s own ACL changes, for which ZooKeeper sends no event', async () => {
    await create('/acl-live');
    const one = await browser();
    await one.watch([{ path: '/acl-live', mode: 'node' }]);
    const entries = [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'ADMIN'] }] as const;
    await callRoute(acl.PUT, 'PUT', kind, { body: { path: '/acl-live', acl: entries, aversion: 0 } });
    const event = await one.first('znode', (data) => data.kind === 'aclChanged');
    expect(event.data).toMatchObject({ path: '/acl-live', stat: { aversion: 1 } });
  });

  test('detects changes made during a lost connection after reconnecting', async () => {
    await create('/gap');
    await create('/gap/child');
    const one = await browser(`${kind}-proxied`);
    await one.watch([
      { path: '/gap', mode: 'node' },
      { path: '/gap/child', mode: 'subtree' },
    ]);
    proxy.refuse(true);
    proxy.cut();
    await one.first('session', (data) => data.state !== 'connected');
    await other.setData('/gap', Buffer.from('while away'), -1);
    proxy.refuse(false);
    await one.first('session', (data) => data.state === 'connected');
    await one.first('znode', (data) => data.kind === 'dataChanged' && data.path === '/gap');
    await one.first('dropped', (data) => data.reason === 'session');
    await other.setData('/gap/child', Buffer.from('after'), -1);
    await one.first('znode', (data) => data.path === '/gap/child');
  });

  test('on a member older than 3.6, watches single znodes and explains why subtrees are unsupported', async () => {
    await create('/old');
    const one = await browser(`${kind}-old`);
    const set = await one.watch([
      { path: '/old', mode: 'node' },
      { path: '/', mode: 'subtree' },
    ]);
    expect(set.body.watches[1]).toMatchObject({ path: '/', active: false });
    // Detecting the old version drops the connection once.
    await until('the node is watched', async () => {
      const { body } = await one.watch([{ path: '/old', mode: 'node' }]);
      return body.watches[0]!.active ? true : undefined;
    });
    for (let version = 0; version < 5; version += 1) {
      await other.setData('/old', Buffer.from('x'), version);
      await one.first('znode', (data) => data.kind === 'dataChanged' && data.stat.version === version + 1);
    }
    await create('/old/child');
    await one.first('znode', (data) => data.kind === 'childrenChanged');
    const subtree = await one.watch([{ path: '/old', mode: 'subtree' }]);
    expect(subtree.body.watches[0]!.reason).toContain('3.6');
  });

  test('rejects watch updates from another origin, and returns 404 for an unknown stream', async () => {
    const one = await browser();
    const { stream } = one.messages[0]!.data;
    const body = { watches: [] };
    const foreign = await callRoute(watches.PUT, 'PUT', kind, {
      params: { stream },
      body,
      headers: { origin: 'http://evil.example' },
    });
    expect(foreign).toMatchObject({ status: 403, body: { error: { code: 'BAD_ORIGIN' } } });
    expect(await callRoute(watches.PUT, 'PUT', kind, { params: { stream: 'x' }, body })).toMatchObject({
      status: 404,
    });
  });
});
