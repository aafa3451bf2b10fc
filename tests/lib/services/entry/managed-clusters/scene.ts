import dns from 'node:dns';
import net, { type AddressInfo } from 'node:net';
import { onTestFinished, vi } from 'vitest';
import { DELETE, PUT } from '@/app/api/settings/clusters/[id]/route';
import { GET, POST } from '@/app/api/settings/clusters/route';
import { POST as TEST } from '@/app/api/settings/connection-test/route';
import type { ConnectionTestQuery, ManagedCluster } from '@/lib/api/managed-clusters';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import type { ClusterSettings, ConsoleSettings } from '@/lib/config/settings';
import { accounts } from '@/lib/services/core/access/accounts';
import { followConnectionSettings } from '@/lib/services/core/clusters/follow-settings';
import { activateFormClusters, loadFormClusters } from '@/lib/services/entry/managed-clusters/activation';
import {
  callRoute,
  type ServicesHost,
  startServices,
  type BodyOf,
  type RouteReply,
} from '../../../../support/console-host';
import { dropSingleton } from '../../../../support/singletons';

/** An in-process console, the routes of the cluster form, and loopback servers that are not ZooKeeper. */

export async function startConsole(
  settings: Partial<ConsoleSettings> = {},
  clusters: readonly ClusterSettings[] = [],
): Promise<ServicesHost> {
  const host = startServices(clusters);
  consoleHost().settings = { ...consoleHost().settings, ...settings };
  await loadFormClusters();
  followConnectionSettings();
  onTestFinished(async () => {
    await setConfiguredSettings({ ...consoleHost().settings, clusters: [], manage: { hosts: [] } });
    await host.stop();
  });
  return host;
}

/** Applies settings as a reload does. */
export const reload = (settings: Partial<ConsoleSettings>): Promise<unknown> =>
  setConfiguredSettings({ ...consoleHost().settings, ...settings });

/** Reloads the stored clusters, as at startup. */
export function readAgain(): Promise<unknown> {
  dropSingleton('clusterStore');
  return activateFormClusters();
}

export const formAs = (headers: Readonly<Record<string, string>> = {}) => ({
  list: () => callRoute(GET, 'GET', '', { headers }),
  add: (body: BodyOf<typeof POST>) => callRoute(POST, 'POST', '', { headers, body }),
  edit: (id: string, body: BodyOf<typeof PUT>) =>
    callRoute(PUT, 'PUT', '', { headers, body, params: { id } }),
  remove: (id: string) => callRoute(DELETE, 'DELETE', '', { headers, params: { id } }),
  test: (body: BodyOf<typeof TEST>, query: ConnectionTestQuery = {}) =>
    callRoute(TEST, 'POST', '', { headers, body, query }),
});
export const form = formAs();

export const listed = async (): Promise<ManagedCluster[]> => (await form.list()).body.clusters;
export const inUse = (id: string): ClusterSettings | undefined =>
  consoleHost().settings.clusters.find((one) => one.id === id);
export const auditLines = () => accounts().audit.between(0, 1_000_000, {});
export const codeOf = ({ body }: RouteReply): string => body.error?.code ?? 'OK';

export interface Listener {
  readonly port: number;
  readonly address: string;
  readonly sockets: net.Socket[];
}

export async function listen(
  onSocket: (socket: net.Socket) => void = () => {},
  host = '127.0.0.1',
  wantedPort = 0,
): Promise<Listener> {
  const sockets: net.Socket[] = [];
  const server = net.createServer((socket) => {
    sockets.push(socket.on('error', () => {}));
    onSocket(socket);
  });
  await new Promise<void>((resolve) => server.listen(wantedPort, host, resolve));
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  const { port } = server.address() as AddressInfo;
  return { port, address: `${host}:${port}`, sockets };
}

/** Replaces DNS lookups with a table, which the test may change later. */
export function resolveNames(table: Record<string, string | string[]>): void {
  const spy = vi.spyOn(dns, 'lookup').mockImplementation(((
    name: string,
    options: dns.LookupOptions,
    done: (...answer: unknown[]) => void,
  ) => {
    const addresses = [net.isIP(name) === 0 ? (table[name] ?? []) : name].flat();
    const error = Object.assign(new Error(`getaddrinfo ENOTFOUND ${name}`), {
      code: 'ENOTFOUND',
      syscall: 'getaddrinfo',
    });
    setImmediate(() => {
      if (addresses.length === 0) done(error);
      else if (options.all === true)
        done(
          null,
          addresses.map((address) => ({ address, family: 4 })),
        );
      else done(null, addresses[0], 4);
    });
  }) as never);
  onTestFinished(() => spy.mockRestore());
}
