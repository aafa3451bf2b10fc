import { afterAll, afterEach, beforeAll, beforeEach } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { AccessSettings } from '@/lib/config/access-settings';
import type { ClusterSettings } from '@/lib/config/settings';
import { connectTo } from './connect';
import { startServices, type ServicesHost } from './console-host';
import { startInProcess, type InProcessServer } from './in-process';
import { startTcpProxy, type TcpProxy } from './tcp-proxy';
import { removeDir, tempDir } from './temp';

/** The fixture for tests of the console's services: one of our servers in this process, and a separate client. */
export interface ServiceScene {
  /** All properties are available once the fixture is set up. */
  readonly server: InProcessServer;
  readonly client: ZooKeeperClient;
  /** A proxy to the same server. `client` does not use it. */
  readonly proxy: TcpProxy;
}

type Hook = (work: () => Promise<void>) => void;

/**
 * Sets up the fixture before a file's tests and tears it down after them. `clustersOf` returns the configured clusters,
 * using the port of the server or of the proxy.
 */
export function serviceScene(
  name: string,
  clustersOf: (port: number, proxyPort: number) => readonly ClusterSettings[],
  access?: AccessSettings,
  [before, after]: readonly [Hook, Hook] = [beforeAll, afterAll],
): ServiceScene {
  let dir: string;
  let server: InProcessServer;
  let proxy: TcpProxy;
  let host: ServicesHost;
  let client: ZooKeeperClient;
  before(async () => {
    dir = await tempDir(name);
    server = await startInProcess(dir);
    proxy = await startTcpProxy(server.port);
    host = startServices(clustersOf(server.port, proxy.port), undefined, access);
    client = connectTo(server.port);
  });
  after(async () => {
    client?.close();
    await host?.stop();
    await proxy?.stop();
    await server?.close();
    await removeDir(dir);
  });
  return {
    get server() {
      return server;
    },
    get client() {
      return client;
    },
    get proxy() {
      return proxy;
    },
  };
}

/** Like `serviceScene`, but each test gets a new server and a new console. */
export const serviceScenePerTest = (
  name: string,
  clustersOf: (port: number, proxyPort: number) => readonly ClusterSettings[],
  access?: AccessSettings,
): ServiceScene => serviceScene(name, clustersOf, access, [beforeEach, afterEach]);
