import dns from 'node:dns';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { vi } from 'vitest';
import type { ClusterSettings } from '@/lib/config/settings';
import { permissions } from '@/lib/protocol/data';
import { startBackgroundWork } from '@/lib/services/start';
import { cluster, startServices } from '../../support/console-host';
import { MixedEnsemble } from '../../support/ensemble-members';
import type { ServerKind } from '../../support/member';
import { freePorts } from '../../support/ports';
import { startForwarder } from '../../support/relay';
import { removeDir, tempDir } from '../../support/temp';
import { versions, type Installation, type Limit } from './installations';
import { startKazoo, type Kazoo } from './kazoo';

/** One installation with two independent clients, and a console whose cluster `c` is that installation. */
export interface Scene {
  /** Member 3 leads. */
  readonly ensemble: MixedEnsemble;
  readonly version: string;
  /** The console's names of the addresses that it knows. The first leads to member 1, unless it is a balancer. */
  readonly addresses: readonly string[];
  /** A client of member 1 that may do everything. */
  readonly kazoo: Kazoo;
  /** A client of member 2 that holds `lockPath` and watches it. */
  readonly holder: { readonly session: string; readonly znode: string };
  has(limit: Limit): boolean;
}

export const lockPath = '/locks/orders';
export const sampleEveryMs = 2_000;

const kinds: Readonly<Record<Installation['release'], ServerKind>> = {
  '3.4.10': 'apache 3.4',
  '3.4.14': 'apache 3.4.14',
  '3.5': 'apache 3.5',
  '3.6': 'apache 3.6',
  '3.7': 'apache 3.7',
  '3.9': 'apache 3.9',
};

export type Stops = (() => unknown)[];

const privateName = (id: number): string => `zoo${id}.invalid`;

/** Tests must not query the machine's name servers. */
function refusePrivateNames(stops: Stops): void {
  const { lookup } = dns;
  const spy = vi.spyOn(dns, 'lookup').mockImplementation(((name: string, ...rest: unknown[]) => {
    if (!name.endsWith('.invalid')) return Reflect.apply(lookup, dns, [name, ...rest]);
    const error = Object.assign(new Error(`getaddrinfo ENOTFOUND ${name}`), {
      code: 'ENOTFOUND',
      syscall: 'getaddrinfo',
    });
    setImmediate(rest.at(-1) as (error: Error) => void, error);
  }) as never);
  stops.push(() => spy.mockRestore());
}

async function startMembers(
  installation: Installation,
  adminPort: number,
  stops: Stops,
): Promise<MixedEnsemble> {
  const { release, words, hasAdminServer, isOneHost, hasPrivateNames } = installation;
  const hostOf = (id: number): string => (isOneHost ? '127.0.0.1' : `127.0.0.${10 + id}`);
  const home = await tempDir('everyday');
  stops.push(() => removeDir(home));
  const hosts = path.join(home, 'hosts');
  await writeFile(
    hosts,
    ['127.0.0.1 localhost', ...[1, 2, 3].map((id) => `${hostOf(id)} ${privateName(id)}`)].join('\n'),
  );
  const admin = (id: number) => ({
    'admin.enableServer': true,
    'admin.serverAddress': hostOf(id),
    'admin.serverPort': adminPort,
  });
  const ensemble = await MixedEnsemble.start({
    kinds: Array<ServerKind>(3).fill(kinds[release]),
    isStock: words === 'stock',
    home,
    hostOf,
    tickMs: 2_000,
    isSteady: true,
    ...(hasAdminServer && { configOf: admin }),
    ...(hasPrivateNames && { nameOf: privateName }),
    properties: ['-Dzookeeper.preAllocSize=1024', `-Djdk.net.hosts.file=${hosts}`],
  });
  stops.push(() => ensemble.stop());
  return ensemble;
}

async function addressesOf({ through }: Installation, { members }: MixedEnsemble, stops: Stops) {
  if (through === undefined) return members.map(({ host, port }) => ({ host, port }));
  const forwarder = await startForwarder(through === 'forward' ? members.slice(0, 1) : members);
  stops.push(() => forwarder.stop());
  return [{ host: '127.0.0.1', port: forwarder.port }];
}

/** Adds the steps that undo it to `stops`, also if it fails. */
export async function startScene(installation: Installation, stops: Stops): Promise<Scene> {
  const [adminPort] = (await freePorts(1)) as [number];
  const ensemble = await startMembers(installation, adminPort, stops);
  const [kazoo, other] = [1, 2].map((id) => startKazoo(ensemble.member(id).address, 'admin:secret')) as [
    Kazoo,
    Kazoo,
  ];
  stops.push(kazoo.stop, other.stop);
  await kazoo.call('create', '/app', '');
  const holder = { session: await other.call('session'), znode: await other.call('lock', lockPath) };
  await other.call('watch', lockPath);
  if (installation.hasClosedRoot)
    await kazoo.call('setAcl', '/', [{ perms: permissions.ALL, scheme: 'auth', id: 'admin' }]);

  refusePrivateNames(stops);
  const adminServer = installation.hasAdminServer && `http://{host}:${adminPort}/commands`;
  const settings: ClusterSettings = {
    ...cluster('c', [], { latencyProbe: true, sessionTimeoutMs: 30_000, adminServer }),
    members: await addressesOf(installation, ensemble, stops),
    // The recorder of a cluster from the form connects through the console, and so looks up no name itself.
    source: installation.hasPrivateNames ? 'form' : 'file',
  };
  const host = startServices([settings], undefined, undefined, sampleEveryMs);
  stops.push(() => host.stop());
  startBackgroundWork();
  return {
    ensemble,
    kazoo,
    holder,
    version: versions[installation.release],
    addresses: settings.members.map((member) => `${member.host}:${member.port}`),
    has: (limit) => installation.limits.includes(limit),
  };
}
