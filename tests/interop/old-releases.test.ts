import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import * as children from '@/app/api/clusters/[cluster]/children/route';
import * as createModes from '@/app/api/clusters/[cluster]/create-modes/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import * as reconfig from '@/app/api/clusters/[cluster]/reconfig/route';
import type { ZooKeeperClient } from '@/lib/client/client';
import { FrameReader } from '@/lib/client/framing';
import type { WatchEvent } from '@/lib/client/session-client';
import { Pacer } from '@/lib/data/subtree/pace';
import { walkTree } from '@/lib/data/subtree/walk';
import { openAcl, permissions } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { ops } from '@/lib/protocol/ops';
import { createFlags } from '@/lib/protocol/proto';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { UpstreamWatches } from '@/lib/services/tree/live/upstream-watches';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices } from '../support/console-host';
import { exported, plan, run } from '../support/import-jobs';
import { startMember, type Member, type ServerKind } from '../support/member';
import { plant } from '../support/plant';
import { makeQueue, nextNumber, worldAcl } from '../support/queue-trees';
import { startRelay } from '../support/relay';
import { releases } from '../support/releases.ts';
import { zkDataWrites } from '../support/restore-methods';
import { startTcpProxy } from '../support/tcp-proxy';
import { until } from '../support/wait';

/** ZooKeeper 3.4 and 3.5 close the connection on an operation of a later release, which fails other requests too. */

/** From ZooDefs.OpCode and Request.isValid of each release. */
const unknownTo35 = [22, 103, 104, 105, 106, 107];
const unknownTo34 = [15, 16, 17, 18, 19, 20, 21, ...unknownTo35];

/** Forwards all bytes unchanged until the test ends. Counts the connections with a session, and lists the operations in `codes`. */
async function observe({ port }: Member, codes: readonly number[]) {
  const seen = { connections: 0, unknown: [] as number[] };
  const relay = await startRelay(port, (client, open) => {
    const member = open();
    client.pipe(member).pipe(client);
    const frames = new FrameReader(100_000_000, 0);
    let isWord: boolean | undefined;
    let isHandshake = true;
    client.on('data', (chunk: Buffer) => {
      if ((isWord ??= /^[a-z]{4}/.test(chunk.toString('latin1', 0, 4)))) return;
      frames.push(chunk, ({ bytes }) => {
        if (isHandshake) seen.connections += 1;
        else if (codes.includes(bytes.readInt32BE(4))) seen.unknown.push(bytes.readInt32BE(4));
        isHandshake = false;
      });
    });
  });
  onTestFinished(() => relay.stop());
  return { port: relay.port, seen };
}

function clientOf(port: number, version: string | null = null): ZooKeeperClient {
  const client = connectTo(port, { versionOf: () => version, sessionTimeoutMs: 40_000 });
  onTestFinished(() => client.close());
  return client;
}

function consoleOver(port: number): string {
  const host = startServices([cluster('c', [port], { sessionTimeoutMs: 40_000 })]);
  onTestFinished(() => host.stop());
  return host.dataDir;
}

function sharedMember(kind: ServerKind): () => Member {
  let member: Member;
  beforeAll(async () => void (member = await startMember(kind)));
  afterAll(() => member?.stop());
  return () => member;
}

const codeOf = (error: unknown): string => (isKeeperError(error) ? error.code : String(error));
const outcomeOf = (call: Promise<unknown>): Promise<string> => call.then(() => 'done', codeOf);

async function expectWalkWithoutMultiRead(member: Member, version: string): Promise<void> {
  const values = Object.fromEntries(Array.from({ length: 100 }, (_, at) => [`/flat/n${at}`, `v${at}`]));
  await plant(clientOf(member.port), values);
  const { port, seen } = await observe(member, unknownTo35);
  for (const client of [clientOf(port), clientOf(port, version)]) {
    const found: Record<string, string> = {};
    const source = {
      run: <T>(work: (one: ZooKeeperClient) => Promise<T>) => work(client),
      reads: new Pacer(1e9),
    };
    for await (const nodes of walkTree(source, ['/flat'], { data: true }))
      for (const { path, data } of nodes) found[path] = String(data ?? '');
    expect(found).toEqual({ '/flat': '', ...values });
  }
  expect(seen).toEqual({ connections: 2, unknown: [] });
}

describe.each(['apache 3.4', 'apache 3.4.14'] as const)('%s', (kind) => {
  const version = kind === 'apache 3.4' ? releases['ZooKeeper 3.4'] : releases['ZooKeeper 3.4.14'];
  const member = sharedMember(kind);

  test.each([null, version])(
    'the client sends no unsupported operation (known version: %s)',
    async (known) => {
      const { port, seen } = await observe(member(), unknownTo34);
      const client = clientOf(port, known);
      const created = await client.create('/a-', Buffer.from('four'), openAcl, 'ephemeralSequential');
      const { value: stat } = await client.exists(created.value.path);
      expect(created.value.stat).toEqual(stat);
      expect(stat).toMatchObject({ dataLength: 4, ephemeralOwner: client.status.sessionId });
      const together = await client.multi([
        {
          op: 'create2',
          path: '/t',
          data: Buffer.from('x'),
          acl: [...openAcl],
          flags: createFlags.persistent,
        },
        { op: 'delete', path: '/t', version: 0 },
      ]);
      expect(together.value).toMatchObject([
        { op: 'create2', path: '/t', stat: { dataLength: 1 } },
        { op: 'delete' },
      ]);
      const owner = {};
      await client.exists('/b', owner);
      await client.releaseWatches(owner, ['/b']);
      await client.removeWatches('/b');
      if (known === null) return;
      expect(await outcomeOf(client.whoAmI())).toBe('UNIMPLEMENTED');
      expect(await outcomeOf(client.addWatch('/', 'persistent'))).toBe('UNIMPLEMENTED');
      expect(await outcomeOf(client.create('/c', null, openAcl, 'container'))).toBe('UNIMPLEMENTED');
      expect(seen).toEqual({ connections: 1, unknown: [] });
    },
  );

  test('a walk sends no multiRead, even if the version is unknown', () =>
    expectWalkWithoutMultiRead(member(), version));

  test('the console creates, watches and deletes znodes without an unsupported operation', async () => {
    const { port, seen } = await observe(member(), unknownTo34);
    consoleOver(port);
    const { members } = (await callRoute(overview.GET, 'GET', 'c')).body;
    expect(members).toMatchObject([{ version, productName: 'Apache ZooKeeper' }]);
    const create = async (path: string) => {
      const body = { path, data: btoa('x'), mode: 'persistent', acl: null, parents: true } as const;
      return (await callRoute(node.POST, 'POST', 'c', { body })).body;
    };
    expect(await create('/own/b/c/d')).toMatchObject({ path: '/own/b/c/d' });
    expect(await create('/own/a')).toMatchObject({ path: '/own/a', stat: { dataLength: 1 } });
    const { modes } = (await callRoute(createModes.GET, 'GET', 'c', { query: { path: '/own/a' } })).body;
    expect(modes.filter(({ supported }: { supported: boolean }) => supported)).toHaveLength(4);
    expect((await callRoute(reconfig.GET, 'GET', 'c')).body.error!.code).toBe('UNSUPPORTED');

    const events: WatchEvent[] = [];
    const session = clusterSession(cluster('c', [port]));
    const upstream = new UpstreamWatches(session, {
      onEvent: (event) => void events.push(event),
      onGap: () => undefined,
      onStates: () => undefined,
    });
    expect(await upstream.subscribe({ path: '/own/a', mode: 'node' }).state).toEqual({
      active: true,
      reason: null,
    });
    for (const before of [0, 1]) {
      await session.use().setData('/own/a', null, before);
      await until('the change', () => events.length > before || undefined);
    }
    // The console does this when the last viewer leaves.
    await session.use().removeWatches('/own/a');

    expect(await run(await plan({ kind: 'deleteTree', paths: ['/own/b'] }), 'b')).toMatchObject({
      state: 'done',
    });
    expect((await callRoute(children.GET, 'GET', 'c', { query: { path: '/own' } })).body.names).toEqual([
      'a',
    ]);
    expect(seen).toEqual({ connections: 1, unknown: [] });
  });

  test('zkData restores a queue, and says that the temporary ACL names anyone', async () => {
    const { port } = member();
    const client = clientOf(port);
    await makeQueue(client, '/old', 300, 2);
    const acl = worldAcl(permissions.READ | permissions.CREATE);
    await client.setACL('/old', acl, -1);
    const dir = consoleOver(port);
    const backup = await exported('/old', 'backup');
    expect(await zkDataWrites({ port, dir }, 'restore', backup, { to: '/old-2', acls: true })).toMatchObject({
      problems: 0,
      output: expect.stringContaining('Until then, anyone may'),
    });
    expect(await nextNumber(client, '/old-2')).toBe(300);
    expect((await client.getACL('/old-2')).value.acl).toEqual(acl);
  });
});

describe('apache 3.5', () => {
  const member = sharedMember('apache 3.5');

  test('a walk sends no multiRead, even if the version is unknown', () =>
    expectWalkWithoutMultiRead(member(), releases['ZooKeeper 3.5']));

  test.each(['arrives', 'is lost'])(
    'an unsupported operation fails no other request if its response %s',
    async (fate) => {
      const { port, seen } = await observe(member(), unknownTo35);
      const proxy = await startTcpProxy(port);
      onTestFinished(() => proxy.stop());
      if (fate === 'is lost') proxy.cutAtReplyTo(ops.whoAmI.code);
      const client = clientOf(proxy.port);
      const { path } = (await client.create('/busy-', null, openAcl, 'persistentSequential')).value;
      const { sessionId } = client.status;
      const write = () => Array.from({ length: 20 }, () => client.setData(path, Buffer.from('1'), -1));
      const before = write();
      const asked = outcomeOf(client.whoAmI());
      const behind = write();
      await Promise.all([...before, ...behind]);
      expect(await asked).toBe('UNIMPLEMENTED');
      expect((await client.getData(path)).value.stat.version).toBe(40);
      expect(await outcomeOf(client.whoAmI())).toBe('UNIMPLEMENTED');
      expect(seen.unknown).toEqual(Array(fate === 'is lost' ? 2 : 1).fill(ops.whoAmI.code));
      expect(client.status.sessionId).toBe(sessionId);
    },
  );
});

test('the client detects a member’s capabilities again after an upgrade', async () => {
  const old = await startMember('apache 3.5');
  onTestFinished(() => old.stop());
  const client = clientOf(old.port);
  expect(await outcomeOf(client.addWatch('/', 'persistent'))).toBe('UNIMPLEMENTED');
  await client.exists('/');
  expect(client.lacks('addWatch')).toBe(true);
  const attached = new Promise<void>((resolve) => client.onAttached(() => resolve()));
  await old.halt();
  const upgraded = await startMember('apache 3.9', { port: old.port, dataDir: old.dataDir });
  onTestFinished(() => upgraded.stop());
  await attached;
  expect(client.lacks('addWatch')).toBe(false);
  await client.addWatch('/', 'persistent');
  await client.close();
});
