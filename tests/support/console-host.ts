import { mkdtempSync, renameSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { ApiErrorBody } from '@/lib/api/errors';
import { consoleHost, installHost } from '@/lib/config/host';
import type { Log } from '@/lib/config/log';
import type { AccessSettings } from '@/lib/config/access-settings';
import { defaultAudit } from '@/lib/config/audit-schema';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import { endCluster } from '@/lib/config/per-cluster';
import { openAccess } from '@/lib/config/resolve-access';
import { defaultRestartSettings } from '@/lib/config/restart-schema';
import { Secret } from '@/lib/config/secret';
import type { ClusterSettings } from '@/lib/config/settings';
import { StopHooks } from '@/lib/config/stop-hooks';
import { startProgram } from '@/lib/launch/program';
import type { RouteHandler } from '@/lib/services/http';
import { root } from './member';
import { dropAllSingletons } from './singletons';

/**
 * Runs the console's services in the test process, with settings as the launcher provides them and routes called as
 * Next.js does.
 */

export interface HostOptions {
  readonly readOnly?: boolean;
  readonly requireReason?: boolean;
  readonly latencyProbe?: boolean;
  readonly writeProbe?: boolean;
  readonly memberCriticalAfterSeconds?: number;
  readonly chroot?: string;
  /** `user:password` */
  readonly digest?: string;
  readonly sasl?: ClusterSettings['sasl'];
  readonly kerberos?: ClusterSettings['kerberos'];
  readonly tls?: ClusterSettings['tls'];
  readonly sessionTimeoutMs?: number;
  readonly juteMaxBuffer?: number;
  readonly adminServer?: string;
  readonly protobuf?: ClusterSettings['protobuf'];
  readonly encodings?: ClusterSettings['encodings'];
  readonly history?: ClusterSettings['history'];
}

export interface ServicesHost {
  /** Names of log events at warning or above, in order. */
  readonly warnings: string[];
  /** Removed by `stop`, or moved to `keptAs` for a restart. */
  readonly dataDir: string;
  stop(options?: { readonly keptAs: string }): Promise<void>;
}

export function cluster(id: string, ports: readonly number[], options: HostOptions = {}): ClusterSettings {
  return {
    id,
    label: id,
    color: 'blue',
    production: false,
    readOnly: options.readOnly ?? false,
    requireReason: options.requireReason ?? false,
    labels: {},
    source: 'file',
    bundled: false,
    members: ports.map((port) => ({ host: '127.0.0.1', port })),
    chroot: options.chroot ?? '',
    tls: options.tls ?? null,
    credentials:
      options.digest === undefined ? [] : [{ scheme: 'digest', secret: new Secret(options.digest) }],
    sasl: options.sasl ?? null,
    kerberos: options.kerberos ?? null,
    sessionTimeoutMs: options.sessionTimeoutMs ?? 6_000,
    juteMaxBuffer: options.juteMaxBuffer ?? null,
    adminServer: options.adminServer ?? null,
    metricsProvider: null,
    latencyProbe: options.latencyProbe ?? false,
    writeProbe: options.writeProbe ?? false,
    memberCriticalAfterSeconds: options.memberCriticalAfterSeconds ?? 300,
    prometheus: null,
    backups: [],
    encodings: options.encodings ?? [],
    protobuf: options.protobuf ?? { files: [], messages: [] },
    history: options.history ?? defaultHistorySettings,
    ssh: null,
    socks5: null,
    restart: defaultRestartSettings,
    checks: [],
  };
}

let hasStopped = false;
/** The clusters of all consoles that have stopped, also as they were before a reload. A client may keep dialling. */
const stopped = new Set<ClusterSettings>();

/**
 * Services register their stop hooks with the host that is installed when they are first used. One that outlived its
 * host would therefore never be stopped again. And work that outlives it must not create the objects of a new cluster
 * with the same id from its old address.
 */
function forgetStoppedServices(clusters: readonly ClusterSettings[]): void {
  if (!hasStopped) return;
  dropAllSingletons();
  const hasMoved = ({ id, members }: ClusterSettings) =>
    clusters.some((one) => one.id === id && !isDeepStrictEqual(one.members, members));
  for (const old of [...stopped].filter(hasMoved)) void endCluster(old);
  hasStopped = false;
}

/**
 * Installs the host with these clusters; `stop` closes their sessions. Only one can exist per process at a time.
 * `access` defines the permissions (tests/support/people.ts).
 */
export function startServices(
  clusters: readonly ClusterSettings[],
  dataDir = mkdtempSync(path.join(os.tmpdir(), 'zoodeck-services-')),
  access: AccessSettings = openAccess,
  sampleEveryMs = 60_000,
): ServicesHost {
  forgetStoppedServices(clusters);
  const warnings: string[] = [];
  const note = (fields: object) => void warnings.push(String((fields as { event?: unknown }).event));
  const log: Log = { info: () => undefined, warn: note, error: note };
  const stopHooks = new StopHooks(log);
  installHost({
    version: '0.0.0-test',
    root,
    startProgram: (...args) => startProgram(root, ...args),
    settings: {
      host: '127.0.0.1',
      port: 0,
      allowedHosts: [],
      basePath: '',
      trustedProxies: [],
      userHeader: 'x-forwarded-user',
      access,
      audit: defaultAudit,
      mcp: false,
      dataDir,
      sampleEveryMs,
      backupFolders: [],
      alerts: [],
      clusters,
    },
    log,
    onStart: () => {},
    stopHooks,
  });
  return {
    warnings,
    dataDir,
    async stop(options) {
      const { clusters: last } = consoleHost().settings;
      const errors = await stopHooks.run();
      hasStopped = true;
      for (const one of [...clusters, ...last]) stopped.add(one);
      if (options !== undefined) renameSync(dataDir, options.keptAs);
      rmSync(dataDir, { recursive: true, force: true });
      if (errors.length > 0) throw new AggregateError(errors, 'A stop hook failed.');
    },
  };
}

/** A route's contract (lib/api/contract.ts). Without type arguments, the types below fit every route. */
export interface RouteTypes {
  readonly param: string;
  readonly query: object | undefined;
  readonly body: unknown;
  readonly reply: unknown;
}
export type Handler = RouteHandler<RouteTypes>;
type TypesOf<Route extends Handler> = NonNullable<Route['contract']>;
export type QueryOf<Route extends Handler> = TypesOf<Route>['query'];
export type BodyOf<Route extends Handler> = TypesOf<Route>['body'];
export type ReplyOf<Route extends Handler> = Variants<TypesOf<Route>['reply']>;
/** A route that starts or reads work in the background, such as a search. */
export type RunRoute = RouteHandler<RouteTypes & { readonly reply: { id: string; state: string } }>;

type FieldsOf<Union> = Union extends unknown ? keyof Union : never;
/** If a reply has several shapes, a test may read the fields of any of them. */
type Variants<Reply, All = Reply> = Reply extends object
  ? Reply & { readonly [Field in Exclude<FieldsOf<All>, keyof Reply>]?: undefined }
  : unknown;

export interface RouteReply<Route extends Handler = Handler> {
  readonly status: number;
  /** If the request failed, the body has only `error`. Some replies have their own, which can be null. */
  readonly body: ReplyOf<Route> & { readonly error?: ApiErrorBody['error'] | null };
}

export interface CallOptions<Route extends Handler = Handler> {
  readonly params?: Readonly<Record<TypesOf<Route>['param'], string>>;
  readonly query?: QueryOf<Route>;
  readonly body?: BodyOf<Route>;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Marks input that breaks the contract on purpose, so that it compiles. */
export const invalid = (input: unknown) => input as never;

function requestOf(method: string, options: CallOptions): Request {
  const url = new URL('http://127.0.0.1:3000/api');
  for (const [name, value] of Object.entries(options.query ?? {})) url.searchParams.set(name, String(value));
  const hasBody = options.body !== undefined;
  return new Request(url, {
    method,
    headers: {
      host: '127.0.0.1:3000',
      ...(hasBody ? { 'content-type': 'application/json' } : {}),
      ...options.headers,
    },
    body: hasBody ? JSON.stringify(options.body) : undefined,
  });
}

/** Calls a route handler as Next would. */
export async function callRoute<Route extends Handler>(
  handler: Route,
  method: string,
  clusterId: string,
  options: CallOptions<Route> = {},
): Promise<RouteReply<Route>> {
  const params = Promise.resolve({ cluster: clusterId, ...options.params });
  const response = await handler(requestOf(method, options), { params });
  return { status: response.status, body: await response.json() };
}
