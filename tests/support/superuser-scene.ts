import { afterAll, beforeAll } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { AccessSettings } from '@/lib/config/access-settings';
import { digestId } from '@/lib/services/core/acls/digest';
import { connectTo } from './connect';
import { cluster, startServices, type ServicesHost } from './console-host';
import { startInProcess, type InProcessServer } from './in-process';
import { startTcpProxy, type TcpProxy } from './tcp-proxy';
import { removeDir, tempDir } from './temp';

/**
 * One of our servers, which the console knows as several clusters: `root` as the superuser, `app` with a digest, `c`
 * without credentials, and `lossy` without credentials through a proxy.
 */
export interface SuperuserScene {
  readonly port: number;
  readonly dir: string;
  /** The superuser's session. */
  readonly client: ZooKeeperClient;
  readonly proxy: TcpProxy;
}

export const appDigest = 'app:secret';

export function superuserScene(name: string, access?: AccessSettings): SuperuserScene {
  const scene = {} as { -readonly [Key in keyof SuperuserScene]: SuperuserScene[Key] };
  let server: InProcessServer;
  let host: ServicesHost;
  beforeAll(async () => {
    scene.dir = await tempDir(name);
    const superDigest = digestId('super', 'secret');
    const settings = {
      'DigestAuthenticationProvider.superDigest': superDigest,
      enforceQuota: 'true',
      forceSync: 'no',
    };
    server = await startInProcess(scene.dir, settings);
    scene.port = server.port;
    scene.proxy = await startTcpProxy(server.port);
    const ports = [server.port];
    const clusters = [
      cluster('root', ports, { digest: 'super:secret' }),
      cluster('app', ports, { digest: appDigest }),
      cluster('c', ports),
      cluster('lossy', [scene.proxy.port]),
    ];
    host = startServices(clusters, undefined, access);
    scene.client = connectTo(server.port, {
      credentials: [{ scheme: 'digest', auth: Buffer.from('super:secret') }],
    });
  });
  afterAll(async () => {
    scene.client?.close();
    await host?.stop();
    await scene.proxy?.stop();
    await server?.close();
    await removeDir(scene.dir);
  });
  return scene;
}
