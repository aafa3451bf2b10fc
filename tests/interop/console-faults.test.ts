import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import * as children from '@/app/api/clusters/[cluster]/children/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import * as locks from '@/app/api/clusters/[cluster]/locks/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { openAcl } from '@/lib/protocol/data';
import { ops } from '@/lib/protocol/ops';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { startMember, type Member } from '../support/member';
import { startTcpProxy, type TcpProxy } from '../support/tcp-proxy';
import { until } from '../support/wait';

/** Breaks the connection between the console and a member. Tests what the console reports, and how it recovers. */
let member: Member;
beforeAll(async () => {
  member = await startMember('apache', { config: { minSessionTimeout: 1000 } });
});
afterAll(async () => {
  await member.stop();
});

function clientOf(ports: readonly number[], more: object = {}): ZooKeeperClient {
  const client = new ZooKeeperClient({
    connection: { members: ports.map((port) => ({ host: '127.0.0.1', port })), chroot: '' },
    sessionTimeoutMs: 4_000,
    // Makes the client try the members in the given order.
    random: () => 0.999,
    ...more,
  });
  client.connect();
  return client;
}

describe('the client', () => {
  const clients: ZooKeeperClient[] = [];
  const proxies: TcpProxy[] = [];
  const open = (ports: readonly number[], more: object = {}) => {
    const client = clientOf(ports, more);
    clients.push(client);
    return client;
  };
  const proxied = async () => {
    const proxy = await startTcpProxy(member.port);
    proxies.push(proxy);
    return proxy;
  };
  afterEach(async () => {
    for (const client of clients.splice(0)) client.close();
    await Promise.all(proxies.splice(0).map((proxy) => proxy.stop()));
  });

  test('keeps its session and watches after a lost connection, and reports whether the session is new', async () => {
    const proxy = await proxied();
    const client = open([proxy.port]);
    const attached: boolean[] = [];
    client.onAttached(({ newSession }) => attached.push(newSession));
    await client.create('/kept', null, openAcl, 'ephemeral');
    await client.addWatch('/kept', 'persistent');
    const { sessionId } = client.status;
    proxy.cut();
    await until('it is back', () => (attached.length === 2 ? true : undefined));
    expect(client.status).toMatchObject({ state: 'connected', sessionId, fault: null });
    expect(attached).toEqual([true, false]);
    const events: string[] = [];
    client.onWatch((event) => events.push(`${event.type} ${event.path}`));
    await client.setData('/kept', Buffer.from('x'), 0);
    expect(events).toEqual(['NodeDataChanged /kept']);
    await client.delete('/kept', 1);
  });

  test('opens a new session after an expiry, and sets its watches again', async () => {
    const proxy = await proxied();
    const client = open([proxy.port], { sessionTimeoutMs: 1_000 });
    const attached: boolean[] = [];
    client.onAttached(({ newSession }) => attached.push(newSession));
    await client.create('/mortal', null, openAcl, 'ephemeral');
    await client.addWatch('/other', 'persistentRecursive');
    const { sessionId } = client.status;
    proxy.refuse(true);
    proxy.cut();
    const watcher = open([member.port]);
    await until('the ephemeral is gone', async () =>
      (await watcher.exists('/mortal')).value === null ? true : undefined,
    );
    proxy.refuse(false);
    await until('it is back', () => (attached.length === 2 ? true : undefined));
    expect(attached).toEqual([true, true]);
    expect(client.status.sessionId).not.toBe(sessionId);
    const events: string[] = [];
    client.onWatch((event) => events.push(`${event.type} ${event.path}`));
    await client.create('/other', null, openAcl, 'persistent');
    await client.delete('/other', -1);
    expect(events).toEqual(['NodeCreated /other', 'NodeDeleted /other']);
  });

  test('skips a member that accepts connections but never responds', async () => {
    const hung = await proxied();
    hung.hang(true);
    const client = open([hung.port, member.port], { connectTimeoutMs: 2_000 });
    await client.exists('/');
    expect(client.status.member).toBe(member.address);
    expect(hung.accepted()).toBe(1);
  });

  test('leaves a member that hangs during a session, and reports the read as timed out', async () => {
    const hung = await proxied();
    const client = open([hung.port, member.port], { requestTimeoutMs: 400 });
    await client.exists('/');
    expect(client.status.member).toBe(`127.0.0.1:${hung.port}`);
    hung.hang(true);
    await expect(client.exists('/')).rejects.toMatchObject({ kind: 'timeout' });
    await until('it moved', () => (client.status.member === member.address ? true : undefined));
    await client.exists('/');
  });

  test('detects a dead connection while idle, before its session expires', async () => {
    const proxy = await proxied();
    const client = open([proxy.port, member.port], { sessionTimeoutMs: 8_000 });
    const attached: boolean[] = [];
    client.onAttached(({ newSession }) => attached.push(newSession));
    await client.exists('/');
    proxy.hang(true);
    await until('it moved', () => (client.status.member === member.address ? true : undefined));
    expect(attached).toEqual([true, false]);
  });

  test('distinguishes a write that may have happened from one that was never sent', async () => {
    const proxy = await proxied();
    const client = open([proxy.port], { requestTimeoutMs: 500 });
    await client.exists('/');
    proxy.swallowReplies(true);
    await expect(client.create('/maybe', null, openAcl, 'persistent')).rejects.toMatchObject({
      kind: 'outcomeUnknown',
    });
    proxy.refuse(true);
    proxy.cut();
    await until('it gave up', () => (client.status.state === 'disconnected' ? true : undefined));
    const refused = await client
      .create('/never', null, openAcl, 'persistent')
      .catch((error: unknown) => error);
    expect(isConnectionFault(refused, 'disconnected')).toBe(true);
    expect(client.status.nextAttemptAt).toBeGreaterThan(Date.now() - 1_000);
    const other = open([member.port]);
    expect((await other.exists('/maybe')).value).not.toBeNull();
    expect((await other.exists('/never')).value).toBeNull();
    await other.delete('/maybe', -1);
  });

  test('rejects an oversized reply without losing the connection', async () => {
    const client = open([member.port], { replyBytesMax: 10_000 });
    const writer = open([member.port]);
    await client.create('/wide', null, openAcl, 'persistent');
    const kids = Array.from({ length: 1_000 }, (_, index) => ({
      op: 'create' as const,
      path: `/wide/a-child-with-a-long-name-${index}`,
      data: null,
      acl: [...openAcl],
      flags: 0,
    }));
    await writer.multi(kids);
    const { sessionId, since } = client.status;
    const [list, stat] = await Promise.allSettled([client.getChildren('/wide'), client.exists('/wide')]);
    expect(list).toMatchObject({ status: 'rejected', reason: { kind: 'tooLarge', limit: 10_000 } });
    expect(stat).toMatchObject({ status: 'fulfilled', value: { value: { numChildren: 1_000 } } });
    expect(client.status).toMatchObject({ state: 'connected', sessionId, since });
  });

  test('reports rejected credentials, and backs off before retrying', async () => {
    const proxy = await proxied();
    const client = open([proxy.port], { credentials: [{ scheme: 'nonsense', auth: Buffer.from('x') }] });
    await until('it says so', () => (client.status.state === 'authFailed' ? true : undefined));
    await expect(client.exists('/')).rejects.toMatchObject({ kind: 'authFailed' });
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    expect(proxy.accepted()).toBe(1);
    expect(client.status.nextAttemptAt! - Date.now()).toBeGreaterThan(10_000);
  });

  test('keeps the newest zxid: neither error replies nor notifications decrease it', async () => {
    const client = open([member.port]);
    await client.create('/zxid', null, openAcl, 'persistent');
    await client.addWatch('/zxid', 'persistent');
    await client.setData('/zxid', null, 0);
    const before = client.lastZxid;
    await expect(client.setData('/zxid', null, 0)).rejects.toThrow('BADVERSION');
    await expect(client.create('/nobody/x', null, openAcl, 'persistent')).rejects.toThrow('NONODE');
    expect(client.lastZxid).toBeGreaterThan(before);
    await client.delete('/zxid', -1);
  });
});

describe('the routes', () => {
  let proxy: TcpProxy;
  let host: ServicesHost;
  let direct: ZooKeeperClient;
  beforeAll(async () => {
    proxy = await startTcpProxy(member.port);
    host = startServices([cluster('p', [proxy.port]), cluster('dead', [1])]);
    direct = clientOf([member.port]);
  });
  afterAll(async () => {
    direct.close();
    await host.stop();
    await proxy.stop();
  });
  const put = (path: string, version: number) =>
    callRoute(data.PUT, 'PUT', 'p', {
      body: { path, data: Buffer.from(`v${version + 1}`).toString('base64'), version },
    });

  test('after a lost reply, checks and reports that the update was applied', async () => {
    await direct.create('/lost', null, openAcl, 'persistent');
    await callRoute(node.GET, 'GET', 'p', { query: { path: '/lost' } });
    proxy.cutAtReplyTo(ops.setData.code);
    const reply = await put('/lost', 0);
    expect(reply.status).toBe(504);
    expect(reply.body.error).toMatchObject({
      code: 'OUTCOME_UNKNOWN',
      details: { check: { found: 'applied', path: '/lost', stat: { version: 1 } } },
    });
  });

  test('after a lost reply, checks and reports that the create was applied', async () => {
    await callRoute(node.GET, 'GET', 'p', { query: { path: '/' } });
    proxy.cutAtReplyTo(ops.create2.code);
    const body = { path: '/made', data: null, mode: 'persistent', acl: null } as const;
    const reply = await callRoute(node.POST, 'POST', 'p', { body });
    expect(reply.body.error).toMatchObject({
      code: 'OUTCOME_UNKNOWN',
      details: { check: { found: 'applied' } },
    });
  });

  test('reports an unreachable cluster as disconnected, with the cause', async () => {
    const first = await callRoute(node.GET, 'GET', 'dead', { query: { path: '/' } });
    expect(first).toMatchObject({ status: 503, body: { error: { code: 'DISCONNECTED' } } });
    const second = await callRoute(node.GET, 'GET', 'dead', { query: { path: '/' } });
    expect(second.body.error).toMatchObject({ code: 'DISCONNECTED', details: { state: 'disconnected' } });
    expect(second.body.error!.message).toContain('ECONNREFUSED');
  });

  test('explains a child list that breaks the connection, and does not request it again', async () => {
    await direct.create('/huge', null, openAcl, 'persistent');
    for (let at = 0; at < 20_000; at += 4_000) {
      await direct.multi(
        Array.from({ length: 4_000 }, (_, index) => ({
          op: 'create' as const,
          path: `/huge/n${at + index}`,
          data: null,
          acl: [...openAcl],
          flags: 0,
        })),
      );
    }
    await callRoute(node.GET, 'GET', 'p', { query: { path: '/huge' } });
    // Simulates a member or proxy that cannot carry the reply and closes the connection instead.
    proxy.cutAboveBytes(100_000);
    const list = () => callRoute(children.GET, 'GET', 'p', { query: { path: '/huge' } });
    const first = await list();
    expect(first).toMatchObject({
      status: 413,
      body: { error: { code: 'TOO_LARGE', details: { numChildren: 20_000 } } },
    });
    const cuts = proxy.cutsAbove();
    expect(cuts).toBeGreaterThan(0);
    const second = await list();
    expect(second).toMatchObject({ status: 413, body: { error: { code: 'TOO_LARGE' } } });
    expect(proxy.cutsAbove()).toBe(cuts);
    // Other routes use the remembered failure too.
    const locked = await callRoute(locks.GET, 'GET', 'p', { query: { path: '/huge' } });
    expect(locked).toMatchObject({ status: 413, body: { error: { code: 'TOO_LARGE' } } });
    expect(proxy.cutsAbove()).toBe(cuts);
    proxy.cutAboveBytes(null);
    await direct.multi(
      Array.from({ length: 2_500 }, (_, index) => ({
        op: 'delete' as const,
        path: `/huge/n${index}`,
        version: -1,
      })),
    );
    expect((await list()).body.total).toBe(17_500);
  });
});
