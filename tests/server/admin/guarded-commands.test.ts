import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openAcl, permissions } from '@/lib/protocol/data';
import type { ZooKeeperClient } from '@/lib/client/client';
import { connectTo } from '@/tests/support/connect';
import { startInProcess, type InProcessServer } from '@/tests/support/in-process';
import { removeDir, tempDir } from '@/tests/support/temp';
import { until } from '@/tests/support/wait';

/** Calls snapshot, restore and shed_connections over HTTP on servers that have data. */

let home: string;
const servers: InProcessServer[] = [];
const clients: ZooKeeperClient[] = [];

beforeEach(async () => {
  home = await tempDir('guarded');
});
afterEach(async () => {
  for (const client of clients.splice(0)) client.close();
  for (const server of servers.splice(0)) await server.close();
  await removeDir(home);
});

async function start(name: string, settings: Readonly<Record<string, string | number>> = {}) {
  const server = await startInProcess(path.join(home, name), {
    forceSync: 'no',
    'admin.enableServer': 'true',
    'admin.serverAddress': '127.0.0.1',
    'admin.serverPort': 0,
    ...settings,
  });
  servers.push(server);
  return server;
}

function connect(server: InProcessServer): ZooKeeperClient {
  const client = connectTo(server.port);
  clients.push(client);
  return client;
}

const ann = 'digest ann:secret';

function ask(server: InProcessServer, command: string, authorization: string | null = ann, body?: BodyInit) {
  return fetch(`http://127.0.0.1:${server.adminPort}/commands/${command}`, {
    method: body === undefined ? 'GET' : 'POST',
    headers: authorization === null ? {} : { Authorization: authorization },
    body: body ?? null,
  });
}

const statusOf = async (answer: Promise<Response>): Promise<[number, unknown]> => {
  const response = await answer;
  return [response.status, ((await response.json()) as { error: unknown }).error];
};

test('restores one server’s snapshot on another, which keeps serving clients', async () => {
  const source = await start('source');
  const writer = connect(source);
  await writer.create('/a', Buffer.from('from the source'), openAcl, 'persistent');
  await writer.create('/a/b', Buffer.alloc(300_000, 'b'), openAcl, 'persistent');
  const answer = await ask(source, 'snapshot?streaming=true');
  expect(answer.headers.get('last_zxid')).toBe(`0x${source.view.lastProcessedZxid().toString(16)}`);
  expect(answer.headers.get('content-type')).toBe('application/octet-stream');
  const bytes = Buffer.from(await answer.arrayBuffer());
  expect(answer.headers.get('snapshot_size')).toBe(String(bytes.length));

  const target = await start('target', { 'admin.rateLimiterIntervalInMS': 0 });
  const client = connect(target);
  for (let index = 0; index < 20; index += 1)
    await client.create(`/old-${index}`, null, openAcl, 'persistent');
  const before = target.view.lastProcessedZxid();
  expect(await statusOf(ask(target, 'restore', ann, 'no snapshot'))).toEqual([
    400,
    'The body is not a snapshot.',
  ]);
  const damaged = Buffer.from(bytes);
  damaged[1_000]! ^= 1;
  expect(await statusOf(ask(target, 'restore', ann, damaged))).toEqual([
    400,
    expect.stringContaining('does not match its bytes'),
  ]);
  expect((await client.exists('/old-0')).value).not.toBeNull();

  const restored = await ask(target, 'restore', ann, bytes);
  expect(await restored.json()).toEqual({ last_zxid: Number(before) + 1, command: 'restore', error: null });
  const next = connect(target);
  expect((await next.getChildren('/')).value.children.sort()).toEqual(['a', 'zookeeper']);
  expect((await next.getData('/a')).value.data?.toString()).toBe('from the source');
  await next.create('/later', null, openAcl, 'persistent');

  await servers.pop()!.close();
  const again = await start('target');
  const reader = connect(again);
  expect((await reader.getChildren('/')).value.children.sort()).toEqual(['a', 'later', 'zookeeper']);
  expect((await reader.getData('/a/b')).value.data).toHaveLength(300_000);
});

test('requires all permissions on the root, and rate-limits snapshots', async () => {
  const server = await start('data');
  const client = connect(server);
  client.addAuthInfo('digest', Buffer.from('ann:secret'));
  await client.setACL(
    '/',
    [
      { perms: permissions.ALL, scheme: 'auth', id: '' },
      { perms: permissions.READ, scheme: 'world', id: 'anyone' },
    ],
    -1,
  );
  expect(await statusOf(ask(server, 'snapshot', null))).toEqual([
    401,
    'Auth info is missing for the command',
  ]);
  expect(await statusOf(ask(server, 'snapshot', 'nonsense'))).toEqual([401, 'Not authenticated']);
  expect(await statusOf(ask(server, 'snapshot', 'digest bob:secret'))).toEqual([403, 'Not authorized']);
  expect(await statusOf(ask(server, 'snapshot', 'ip'))).toEqual([403, 'Not authorized']);
  expect(await statusOf(ask(server, 'restore', 'digest bob:secret', 'x'))).toEqual([403, 'Not authorized']);
  expect((await ask(server, 'restore')).status).toBe(405);
  expect(await statusOf(ask(server, 'snapshot?streaming=false'))).toEqual([200, null]);
  const limited = await ask(server, 'snap');
  expect([limited.status, limited.headers.get('retry-after')]).toEqual([429, '300']);
  expect(server.view.metrics.counters.snapshot_rate_limited_count.value).toBe(1);
  expect(
    fs.readdirSync(path.join(home, 'data/version-2')).some((name) => /^snapshot\.[1-9a-f]/.test(name)),
  ).toBe(true);
});

test.each([
  ['false', 403],
  ['true', 200],
])('usexforwardedfor=%s decides whether X-Forwarded-For is trusted', async (setting, status) => {
  const server = await start('data', { 'IPAuthenticationProvider.usexforwardedfor': setting });
  const client = connect(server);
  await client.setACL('/', [{ perms: permissions.ALL, scheme: 'ip', id: '192.0.2.7' }], -1);
  const answer = await fetch(`http://127.0.0.1:${server.adminPort}/commands/snapshot?streaming=false`, {
    headers: { Authorization: 'ip', 'X-Forwarded-For': '127.0.0.1, 192.0.2.7' },
  });
  expect(answer.status).toBe(status);
});

test('rejects snapshot and restore if zoo.cfg disables them', async () => {
  const server = await start('data', { 'admin.snapshot.enabled': 'false', 'admin.restore.enabled': 'false' });
  expect(await statusOf(ask(server, 'snapshot'))).toEqual([503, expect.stringContaining('snapshot.enabled')]);
  expect(await statusOf(ask(server, 'restore', ann, 'x'))).toEqual([
    503,
    expect.stringContaining('restore.enabled'),
  ]);
});

test('shed_connections closes connections, and their sessions reconnect', async () => {
  const server = await start('data');
  const client = connect(server);
  await client.create('/e', null, openAcl, 'ephemeral');
  const shed = (body: string) => ask(server, 'shed_connections', ann, body);
  expect(await statusOf(shed('{'))).toEqual([400, expect.stringContaining('Invalid JSON')]);
  expect(await statusOf(shed('{}'))).toEqual([400, 'Missing required field: percentage']);
  expect(await statusOf(shed('{"percentage":101}'))).toEqual([400, expect.stringContaining('not 101')]);
  expect(await (await shed('{"percentage":0}')).json()).toMatchObject({ connections_shed: 0 });
  expect(await (await shed('{"percentage":100}')).json()).toEqual({
    connections_shed: 1,
    percentage_requested: 100,
    command: 'shed_connections',
    error: null,
  });
  await until('it is back', () => (server.view.connectionCount() === 1 ? true : undefined));
  expect((await client.exists('/e')).value).not.toBeNull();
});
