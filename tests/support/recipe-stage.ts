import { onTestFinished } from 'vitest';
import { ZooKeeperClient } from '@/lib/client/client';
import { ops } from '@/lib/protocol/ops';
import * as proto from '@/lib/protocol/proto';
import { request } from './client-frames';
import { startInProcess } from './in-process';
import { RawConnection } from './raw-connection';
import { startTcpProxy } from './tcp-proxy';
import { removeDir, tempDir } from './temp';

/** One of our servers, with clients that can be disconnected and can lose their session. */

export interface StagedClient {
  readonly client: ZooKeeperClient;
  /** Breaks the connection. The session survives, and the client has reconnected when this resolves. */
  cut(): Promise<void>;
  /** Makes the server unreachable until `repair` is called. */
  isolate(): void;
  repair(): void;
  /** Closes the session on the server, and makes the server unreachable until `repair` is called. */
  lose(): Promise<void>;
  /** Disconnects the client until the server has closed its session. */
  expire(): Promise<void>;
}

export interface RecipeStage {
  /** The chroot must exist. */
  client(sessionTimeoutMs?: number, chroot?: string): Promise<StagedClient>;
}

/** `properties` are passed to the server like -D flags. */
export async function openStage(properties: Readonly<Record<string, string>> = {}): Promise<RecipeStage> {
  const dataDir = await tempDir('recipes');
  const settings = { tickTime: 100, minSessionTimeout: 200, maxSessionTimeout: 60_000 };
  const server = await startInProcess(dataDir, settings, properties);
  const { port } = server;
  const stops: (() => Promise<void>)[] = [];
  onTestFinished(async () => {
    for (const stop of stops) await stop();
    await server.close();
    await removeDir(dataDir);
  });
  const open = async (sessionTimeoutMs = 60_000, chroot = ''): Promise<StagedClient> => {
    const proxy = await startTcpProxy(port);
    const client = new ZooKeeperClient({
      connection: { members: [{ host: '127.0.0.1', port: proxy.port }], chroot },
      sessionTimeoutMs,
    });
    client.connect();
    stops.push(async () => {
      client.close();
      await proxy.stop();
    });
    await client.exists('/');
    const isolate = (): void => {
      proxy.refuse(true);
      proxy.cut();
    };
    const repair = (): void => proxy.refuse(false);
    const lose = async (): Promise<void> => {
      isolate();
      await endSession(port, client);
    };
    return {
      client,
      cut: () =>
        new Promise((resolve) => {
          const off = client.onAttached(() => {
            off();
            resolve();
          });
          proxy.cut();
        }),
      isolate,
      repair,
      lose,
      async expire() {
        await lose();
        repair();
      },
    };
  };
  return { client: open };
}

/** Another connection takes the session over and closes it. */
export async function endSession(
  port: number,
  { status, connectionManager }: ZooKeeperClient,
): Promise<void> {
  const connection = await RawConnection.open(port);
  const hello = proto.connectRequest.encode({
    protocolVersion: 0,
    lastZxidSeen: 0n,
    timeOut: 10_000,
    sessionId: status.sessionId!,
    passwd: connectionManager.sessionPassword,
  });
  connection.send(hello);
  await connection.next();
  connection.write(request(1, ops.closeSession.code));
  await connection.next();
  connection.destroy();
}
