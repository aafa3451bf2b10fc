import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import * as acl from '@/app/api/clusters/[cluster]/acl/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import {
  changeKinds,
  jobEnded,
  lastChange,
  runJob,
  takeBack,
  treeOf,
  type Ask,
  type ChangeKind,
} from '../../../../support/change-kinds';
import { connectTo } from '../../../../support/connect';
import {
  callRoute,
  cluster,
  startServices,
  type ServicesHost,
  type Handler,
} from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { startTcpProxy, type TcpProxy } from '../../../../support/tcp-proxy';
import { removeDir, tempDir } from '../../../../support/temp';
import { longTest, until } from '../../../../support/wait';

/**
 * Cuts the connection at each request of each kind of change, either before the member receives it or before the
 * response arrives. Afterwards the history must record the true outcome, and undo must restore the previous state.
 */

const routes: Readonly<Record<string, object>> = { acl, data, jobs, node, changes };

const apiCallerOf =
  (of: string): Ask =>
  (method, resource, body) => {
    const { pathname, searchParams } = new URL(resource, 'http://console/');
    const [name, id, verb] = pathname.slice(1).split('/') as [string, string?, string?];
    const route = id === undefined ? routes[name]! : verb === undefined ? job : undo;
    const handler = (route as Record<string, Handler>)[method]!;
    const query = Object.fromEntries(searchParams);
    return callRoute(handler, method, of, { body, query, params: id === undefined ? {} : { id } });
  };

const value = Buffer.from('x').toString('base64');
const kinds: Readonly<Record<string, ChangeKind>> = {
  ...changeKinds,
  sequential: {
    op: 'create2',
    make: (ask, root) =>
      ask('POST', 'node', {
        path: `${root}/n-`,
        data: value,
        acl: null,
        mode: 'persistentSequential',
        ttlMs: null,
      }),
  },
  deletion: {
    op: 'multi',
    make: async (ask, root) => {
      const { body } = await ask('POST', 'jobs', { kind: 'deleteTree', paths: [`${root}/value`] });
      if (body.error !== undefined) return;
      const { id } = body as JobView;
      if ((await jobEnded(ask, id, 'planning')).state === 'planned') await runJob(ask, id, 'value');
    },
  },
};

const names = Object.keys(kinds);
let dir: string;
let server: InProcessServer;
const proxies = new Map<string, TcpProxy>();
let host: ServicesHost;
let client: ZooKeeperClient;
beforeAll(async () => {
  dir = await tempDir('broken-changes');
  server = await startInProcess(dir);
  for (const name of names) proxies.set(name, await startTcpProxy(server.port));
  host = startServices(names.map((name) => cluster(name, [proxies.get(name)!.port])));
  client = connectTo(server.port);
});
afterAll(async () => {
  client?.close();
  await host?.stop();
  for (const proxy of proxies.values()) await proxy.stop();
  await server?.close();
  await removeDir(dir);
});

/** Returns false once the change completes before the connection is cut. */
async function breakAt(of: string, step: number, lost: 'request' | 'answer'): Promise<boolean> {
  const ask = apiCallerOf(of);
  const root = `/${of}-${lost}-${step}`;
  await client.create(root, null, openAcl, 'persistent');
  await client.create(`${root}/value`, Buffer.from('old'), openAcl, 'persistent');
  const before = await treeOf(client, root);
  // Open the session first, so that only the change's requests are counted.
  await until('the session is open', async () =>
    (await ask('GET', `node?path=${root}`)).status === 200 ? true : undefined,
  );
  const proxy = proxies.get(of)!;
  proxy.cutAtRequest(step, lost);
  await kinds[of]!.make(ask, root);
  const isBroken = !proxy.stillToCut();
  const hasChanged = (await treeOf(client, root)).join('\n') !== before.join('\n');
  const change = await lastChange(ask, root);
  const where = `${of}, ${lost} ${step} lost`;
  expect(`${where}: ${change?.outcome ?? 'failed'}`).toBe(`${where}: ${hasChanged ? 'done' : 'failed'}`);
  if (hasChanged) await takeBack(ask, change!);
  expect(await treeOf(client, root), where).toEqual(before);
  return isBroken;
}

describe.concurrent.each(names)('%s', (name) => {
  test(
    'records the true outcome and can undo it, whichever request or response is lost',
    longTest,
    async () => {
      let broken = 0;
      for (const lost of ['request', 'answer'] as const)
        for (let step = 1; await breakAt(name, step, lost); step += 1) broken += 1;
      expect(broken).toBeGreaterThanOrEqual(2);
    },
  );
});
