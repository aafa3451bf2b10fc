import path from 'node:path';
import { afterEach, beforeEach } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from '../../../../support/connect';
import {
  cluster,
  startServices,
  type HostOptions,
  type ServicesHost,
} from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { plant } from '../../../../support/plant';
import { watchesOf } from '../../../../support/saved-watches';
import { startTcpProxy, type TcpProxy } from '../../../../support/tcp-proxy';
import { removeDir, tempDir } from '../../../../support/temp';
import { installTestClock, type TestClock } from '../../../../support/test-clock.ts';

export let dir: string;
export let server: InProcessServer;
export let proxy: TcpProxy;
export let client: ZooKeeperClient;
export let host: ServicesHost;
export let clock: TestClock;
let restarts = 0;
export const me = watchesOf('main');

export const start = (options: HostOptions = {}, dataDir?: string): void =>
  void (host = startServices([cluster('main', [proxy.port], options)], dataDir));
export const set = (at: string, text: string) => client.setData(at, Buffer.from(text), -1);
export const create = (at: string, text = '') => client.create(at, Buffer.from(text), openAcl, 'persistent');
export const closedAcl = [{ perms: 31, scheme: 'digest', id: 'other:aGFzaA==' }];

export async function restart(
  meanwhile: (dataDir: string) => Promise<unknown>,
  options: HostOptions = {},
): Promise<void> {
  const keptAs = path.join(dir, `console-${(restarts += 1)}`);
  await host.stop({ keptAs });
  await meanwhile(keptAs);
  start(options, keptAs);
}

/** Gives each test a server with a small tree, behind a proxy. */
export function useScene(): void {
  beforeEach(async () => {
    clock = installTestClock();
    dir = await tempDir('watches');
    server = await startInProcess(path.join(dir, 'server'), { forceSync: 'no' });
    proxy = await startTcpProxy(server.port);
    client = connectTo(server.port);
    await plant(client, { '/config/a': '1', '/config/b/c': '2', '/other': 'x' });
  });
  afterEach(async () => {
    await client.close();
    await host.stop();
    await proxy.stop();
    await server.close();
    await removeDir(dir);
  });
}
