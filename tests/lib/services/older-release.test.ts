import { afterAll, beforeAll, expect, test } from 'vitest';
import * as children from '@/app/api/clusters/[cluster]/children/route';
import * as createModes from '@/app/api/clusters/[cluster]/create-modes/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import * as reconfig from '@/app/api/clusters/[cluster]/reconfig/route';
import type { WatchEvent } from '@/lib/client/session-client';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { UpstreamWatches } from '@/lib/services/tree/live/upstream-watches';
import { callRoute, cluster, type ServicesHost, startServices } from '../../support/console-host';
import { plan, run } from '../../support/import-jobs';
import { startInProcess, type InProcessServer } from '../../support/in-process';
import { type OlderMember, startOlderMember } from '../../support/older-member';
import { removeDir, tempDir } from '../../support/temp';
import { until } from '../../support/wait';

/** The console with a 3.4 member, which closes the connection on any operation added in a later release. */

let dir: string;
let server: InProcessServer;
let member: OlderMember;
let host: ServicesHost;
beforeAll(async () => {
  dir = await tempDir('older-release');
  server = await startInProcess(dir);
  member = await startOlderMember(server.port, '3.4.14');
  host = startServices([cluster('c', [member.port])]);
});
afterAll(async () => {
  await host?.stop();
  await member?.stop();
  await server?.close();
  await removeDir(dir);
});

const data = Buffer.from('x').toString('base64');
const create = (path: string, more: object = {}) =>
  callRoute(node.POST, 'POST', 'c', { body: { path, data, mode: 'persistent', acl: null, ...more } });

test('znodes are created, watched and deleted without an operation that 3.4 lacks', async () => {
  const { members } = (await callRoute(overview.GET, 'GET', 'c')).body;
  expect(members).toMatchObject([{ version: '3.4.14', productName: 'Apache ZooKeeper' }]);
  expect((await create('/a')).body).toMatchObject({ path: '/a', stat: { dataLength: 1 } });
  expect((await create('/b/c/d', { parents: true })).body).toMatchObject({ path: '/b/c/d' });
  const { modes } = (await callRoute(createModes.GET, 'GET', 'c', { query: { path: '/a' } })).body;
  expect(modes.filter(({ supported }: { supported: boolean }) => supported)).toHaveLength(4);
  expect((await callRoute(reconfig.GET, 'GET', 'c')).body.error.code).toBe('UNSUPPORTED');

  const events: WatchEvent[] = [];
  const session = clusterSession(cluster('c', [member.port]));
  const ports = {
    onEvent: (event: WatchEvent) => events.push(event),
    onGap: () => undefined,
    onStates: () => undefined,
  };
  const upstream = new UpstreamWatches(session, ports);
  const target = { path: '/a', mode: 'node' } as const;
  expect(await upstream.subscribe(target).state).toEqual({ active: true, reason: null });
  for (const version of [0, 1]) {
    await session.use().setData('/a', null, version);
    await until('the change', () => events.length > version || undefined);
  }
  // The console does this when the last viewer leaves.
  await session.use().removeWatches('/a');

  const planned = await plan({ kind: 'deleteTree', paths: ['/b'] });
  expect(await run(planned, 'b')).toMatchObject({ state: 'done' });
  expect((await callRoute(children.GET, 'GET', 'c', { query: { path: '/' } })).body.names).toEqual([
    'a',
    'zookeeper',
  ]);
  expect(member.refused).toEqual([]);
  expect(member.sessions()).toBe(1);
});
