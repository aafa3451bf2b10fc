import type { FileDecoder } from '@/lib/base/file-text';
import { type ConnectionString, parseConnectionString } from '@/lib/base/connection-string';
import { backupSettingsOf } from './backup-schema';
import { bundledAddresses, type BundledPlan, peerPortOffset, bundledPortsError } from './bundled';
import { checkReferenceIssues } from './check-references';
import { ConfigIssueCollector } from './collector';
import { ConfigError } from './errors';
import {
  basePath,
  type ClusterEntry,
  type ConfigFile,
  connect,
  hostName,
  port,
  proxyAddress,
  defaultMemberCriticalAfterSeconds,
} from './file-schema';
import { defaultHistorySettings } from './history-schema';
import type { ProtobufSettings } from './protobuf-schema';
import { ownedBy, type SecretMemory } from './secret-memory';
import { credentialsOf, prometheusOf, saslOf, secretOf } from './secrets';
import { listedClusters } from './listed-clusters';
import type { ClusterSettings, ClusterTls, ConsoleSettings, DisabledFileCluster } from './settings';
import { pemOf } from './tls';
import { z } from 'zod';
import { alertTargetOf, withoutRouting } from './alert-targets';
import { heartbeatOf } from './resolve-heartbeat';
import { archiveOf } from './resolve-archive';
import { defaultAudit } from './audit-schema';
import { accessOf, openAccess } from './resolve-access';
import { destinationsOf } from './resolve-destinations';
import { historyOf } from './resolve-history';
import { kerberosOf } from './resolve-kerberos';
import { checkProtobufFiles, protobufOf } from './resolve-protobuf';
import { checkRequiredLogin, startModeOf, textYesNo } from './resolve-start';
import { tunedSettings, tuningText } from './resolve-tuning';
import { socksOf, sshOf } from './resolve-tunnel';
import { restartSettingsOf, defaultRestartSettings } from './restart-schema';
import { logSettingsOf } from './logs-schema';

/**
 * Builds the settings from the command line, the environment and the file, in that order of precedence. Files and
 * variables come from `ConfigInputs`, except for Kerberos files. All errors are collected before it throws.
 */

/** The unvalidated command-line options. */
export interface CommandLine {
  readonly port?: string | undefined;
  readonly host?: string | undefined;
  readonly data?: string | undefined;
  readonly basePath?: string | undefined;
  readonly connect?: string | undefined;
  readonly clusterSettings?: string | undefined;
  readonly serverPort?: string | undefined;
  readonly peerPort?: string | undefined;
  readonly single?: boolean | undefined;
  readonly rehearsal?: boolean | undefined;
  readonly takeover?: boolean | undefined;
  readonly withServer?: boolean | undefined;
}

export interface ConfigInputs {
  readonly options: CommandLine;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The parsed file and its name, or null without one. */
  readonly file: { readonly name: string; readonly content: ConfigFile } | null;
  /** Reads a text file. Relative paths start at the configuration file's folder. */
  readonly readText: (path: string, decode?: FileDecoder) => string;
  /** Resolves a path against the working directory or the configuration file's folder. */
  readonly absolutePath: (path: string, from: 'workingDirectory' | 'file') => string;
  /** The default data folder. Without this, it is `./data`. */
  readonly defaultDataDir?: (() => string) | undefined;
  /** The ids of the clusters that were added in the browser, which the file may name too. */
  readonly storedIds?: (dataDir: string) => readonly string[];
  /** Receives the secrets of this load, and has those of the last one. */
  readonly memory?: SecretMemory | undefined;
}

export interface Resolved {
  readonly settings: ConsoleSettings;
  /** The servers to start with the console, or null for none. */
  readonly bundled: BundledPlan | null;
}

export const bundledClusterId = 'local';
export const connectedClusterId = 'main';
export const defaults = {
  host: '127.0.0.1',
  port: 3000,
  data: './data',
  serverPort: 2181,
  sampleEverySeconds: 10,
};
const defaultSessionTimeoutMs = 30_000;
const defaultAdminServer = 'http://{host}:8080/commands';
const defaultMetricsProvider = 'http://{host}:7000/metrics';

const textPort = z.string().regex(/^\d+$/, { error: 'must be a whole number' }).transform(Number).pipe(port);
const textSwitch = z.enum(['1', '0'], { error: 'must be 1 or 0' }).transform((text) => text === '1');
const textSeconds = z
  .string()
  .regex(/^\d+$/, { error: 'must be a whole number of seconds' })
  .transform(Number)
  .pipe(z.int().min(2).max(300));

/** Returns the validated settings, or throws a `ConfigError` that lists all errors. */
export function resolveConfig(inputs: ConfigInputs): Resolved {
  const { options, env, file } = inputs;
  const collect = new ConfigIssueCollector();
  const chosenConnect = collect.pick(connect, [
    ['--connect', options.connect],
    ['ZOODECK_CONNECT', env.ZOODECK_CONNECT],
  ]);
  const hasConnect = options.connect !== undefined || (env.ZOODECK_CONNECT ?? '') !== '';
  const configured = hasConnect || (file?.content.clusters.length ?? 0) > 0;
  const withServer = options.withServer === true || !configured;
  const plan = planOf(inputs, collect);
  const portError = withServer ? bundledPortsError(plan) : null;
  if (portError !== null) collect.faults.push({ source: '--server-port', field: '', message: portError });
  const host =
    collect.pick(hostName, [
      ['--host', options.host],
      ['ZOODECK_HOST', env.ZOODECK_HOST],
      ['', file?.content.host],
    ]) ?? defaults.host;
  const own = ownSettingsOf(inputs, collect);
  const publicUrl = file?.content.publicUrl === undefined ? null : new URL(file.content.publicUrl);
  const { usable, disabled } = fileClustersOf(inputs, collect);
  const settings: ConsoleSettings = {
    name: file?.content.name,
    host: host.replace(/^\[|\]$/g, ''),
    port:
      collect.pick(textPort, [
        ['--port', options.port],
        ['ZOODECK_PORT', env.ZOODECK_PORT],
      ]) ??
      file?.content.port ??
      defaults.port,
    allowedHosts: [
      ...(file?.content.allowedHosts ?? []),
      ...listOf(env.ZOODECK_ALLOWED_HOSTS),
      ...(publicUrl === null ? [] : [publicUrl.hostname]),
    ],
    basePath:
      collect.pick(basePath, [
        ['--base-path', options.basePath],
        ['ZOODECK_BASE_PATH', env.ZOODECK_BASE_PATH],
      ]) ??
      file?.content.basePath ??
      publicUrl?.pathname.replace(/\/$/, '') ??
      '',
    trustedProxies: trustedProxiesOf(inputs, collect),
    userHeader: file?.content.userHeader?.toLowerCase() ?? null,
    access: openAccess,
    audit: file?.content.audit ?? defaultAudit,
    mcp: file?.content.mcp ?? false,
    manage: file?.content.manage,
    protobuf: protobufOf(undefined, inputs),
    reverseDns:
      collect.pick(textSwitch, [['ZOODECK_REVERSE_DNS', env.ZOODECK_REVERSE_DNS]]) ??
      file?.content.reverseDns ??
      true,
    dataDir: dataDirOf(inputs),
    sampleEveryMs:
      1000 *
      (collect.pick(textSeconds, [['ZOODECK_SAMPLE_SECONDS', env.ZOODECK_SAMPLE_SECONDS]]) ??
        file?.content.sampleEverySeconds ??
        defaults.sampleEverySeconds),
    diskBudgetBytes: file?.content.diskBudgetMegabytes && file.content.diskBudgetMegabytes * 2 ** 20,
    backupFolders: (file?.content.backupFolders ?? []).map((folder) => inputs.absolutePath(folder, 'file')),
    backupDestinations: destinationsOf(inputs, collect),
    alerts: alertsOf(inputs, collect),
    ...startModeOf(inputs, collect),
    heartbeat: heartbeatOf(inputs, collect),
    clusters: [
      ...(withServer ? [{ ...bundledCluster(plan, protobufOf(undefined, inputs)), ...own }] : []),
      ...(chosenConnect === undefined
        ? []
        : [{ ...connectedCluster(chosenConnect, protobufOf(undefined, inputs)), ...own }]),
      ...usable,
    ],
    disabledClusters: disabled,
  };
  const listed = listedClusters(settings);
  checkReservedIds(listed, file?.name ?? '', collect);
  checkProtobufFiles(inputs, collect);
  const ids = [...listed.map(({ id }) => id), ...(inputs.storedIds?.(settings.dataDir) ?? [])];
  collect.faults.push(...checkReferenceIssues(file?.name ?? '', file?.content.clusters ?? [], ids));
  const access = accessOf(inputs, ids, settings.trustedProxies.length > 0, collect);
  checkPublicPath(publicUrl, settings, file?.name ?? '', collect);
  checkRequiredLogin(settings.host, access.login !== null, inputs, collect);
  const archive = archiveOf(inputs, settings.dataDir, settings.backupDestinations ?? [], collect);
  if (collect.faults.length > 0)
    throw new ConfigError([...new Set([...collect.faults, ...disabled.flatMap(({ missing }) => missing)])]);
  return { settings: { ...settings, access, archive }, bundled: withServer ? plan : null };
}

/** The paths may differ behind a trusted proxy, which can set its own prefix. */
function checkPublicPath(
  publicUrl: URL | null,
  { basePath: own, trustedProxies }: ConsoleSettings,
  source: string,
  collect: ConfigIssueCollector,
): void {
  const path = publicUrl?.pathname.replace(/\/$/, '') ?? own;
  if (path === own || trustedProxies.length > 0) return;
  const message = `ends with "${path}", and basePath is "${own}": these must be the same`;
  collect.faults.push({ source, field: 'publicUrl', message });
}

function trustedProxiesOf({ env, file }: ConfigInputs, collect: ConfigIssueCollector): string[] {
  const named = collect.pick(z.array(proxyAddress), [
    ['ZOODECK_TRUSTED_PROXIES', listOf(env.ZOODECK_TRUSTED_PROXIES)],
  ]);
  return [...(file?.content.trustedProxies ?? []), ...(named ?? [])];
}

function alertsOf(inputs: ConfigInputs, collect: ConfigIssueCollector): ConsoleSettings['alerts'] {
  return (inputs.file?.content.alerts ?? []).flatMap((entry, index) => {
    const owned = ownedBy(inputs, withoutRouting(entry));
    const target = alertTargetOf(entry, (reference, validate) =>
      secretOf(reference, `alerts[${index}]`, owned, collect, validate),
    );
    return target === null ? [] : [target];
  });
}

/** The bundled ensemble and `--connect` have no entry in the file that could hold these settings. */
function ownSettingsOf(
  { options, env }: ConfigInputs,
  collect: ConfigIssueCollector,
): Partial<ClusterSettings> {
  const latencyProbe = collect.pick(textSwitch, [['ZOODECK_LATENCY_PROBE', env.ZOODECK_LATENCY_PROBE]]);
  const writeProbe = collect.pick(textSwitch, [['ZOODECK_WRITE_PROBE', env.ZOODECK_WRITE_PROBE]]);
  const tuning = collect.pick(tuningText, [
    ['--cluster-settings', options.clusterSettings],
    ['ZOODECK_CLUSTER_SETTINGS', env.ZOODECK_CLUSTER_SETTINGS],
  ]);
  return {
    ...tunedSettings(tuning ?? {}),
    ...(latencyProbe !== undefined && { latencyProbe }),
    ...(writeProbe !== undefined && { writeProbe }),
  };
}

function planOf({ options, env }: ConfigInputs, collect: ConfigIssueCollector): BundledPlan {
  const serverPort =
    collect.pick(textPort, [
      ['--server-port', options.serverPort],
      ['ZOODECK_SERVER_PORT', env.ZOODECK_SERVER_PORT],
    ]) ?? defaults.serverPort;
  const peerPort =
    collect.pick(textPort, [
      ['--peer-port', options.peerPort],
      ['ZOODECK_PEER_PORT', env.ZOODECK_PEER_PORT],
    ]) ?? serverPort + peerPortOffset;
  const envSingle = collect.pick(textYesNo, [['ZOODECK_SINGLE', env.ZOODECK_SINGLE]]) ?? false;
  const single = options.single === true || envSingle;
  return { kind: single ? 'single' : 'ensemble', serverPort, peerPort };
}

function listOf(text: string | undefined): string[] {
  return (text ?? '')
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '');
}

export function dataDirOf({ options, env, file, absolutePath, defaultDataDir }: ConfigInputs): string {
  const given = options.data ?? (env.ZOODECK_DATA || undefined);
  if (given !== undefined) return absolutePath(given, 'workingDirectory');
  const named = file?.content.data;
  if (named !== undefined) return absolutePath(named, 'file');
  return defaultDataDir?.() ?? absolutePath(defaults.data, 'workingDirectory');
}

function checkReservedIds(
  clusters: readonly ClusterSettings[],
  source: string,
  collect: ConfigIssueCollector,
): void {
  const ids = clusters.map((cluster) => cluster.id);
  for (const id of [bundledClusterId, connectedClusterId]) {
    if (ids.indexOf(id) === ids.lastIndexOf(id)) continue;
    const what = id === bundledClusterId ? 'the bundled servers' : '--connect';
    collect.faults.push({ source, field: 'clusters', message: `the id "${id}" is taken by ${what}` });
  }
}

const clusterDefaults = {
  labels: {},
  production: false,
  readOnly: false,
  requireReason: false,
  bundled: false,
  tls: null,
  credentials: [],
  sasl: null,
  kerberos: null,
  ssh: null,
  socks5: null,
  restart: defaultRestartSettings,
  checks: [],
  sessionTimeoutMs: defaultSessionTimeoutMs,
  juteMaxBuffer: null,
  latencyProbe: true,
  writeProbe: false,
  memberCriticalAfterSeconds: defaultMemberCriticalAfterSeconds,
  backups: [],
  encodings: [],
  history: defaultHistorySettings,
} as const;

function bundledCluster(plan: BundledPlan, protobuf: ProtobufSettings): ClusterSettings {
  return {
    ...clusterDefaults,
    id: bundledClusterId,
    label: plan.kind === 'single' ? 'Bundled server' : 'Bundled ensemble',
    color: 'teal',
    source: 'bundled',
    bundled: true,
    writeProbe: true,
    restart: { ...defaultRestartSettings, way: 'bundled' },
    protobuf,
    members: bundledAddresses(plan),
    chroot: '',
    adminServer: null,
    metricsProvider: null,
    prometheus: null,
  };
}

/** The connection string is already validated, so an error here is a bug. */
export function connectionOf(text: string, options?: { readonly isPasted: boolean }): ConnectionString {
  const connection = parseConnectionString(text, options);
  if (typeof connection === 'string') throw new Error(connection);
  return connection;
}

export function connectedCluster(text: string, protobuf: ProtobufSettings): ClusterSettings {
  const { members, chroot } = connectionOf(text);
  return {
    ...clusterDefaults,
    protobuf,
    id: connectedClusterId,
    source: 'option',
    label: members[0]?.host ?? text,
    color: 'blue',
    members,
    chroot,
    adminServer: defaultAdminServer,
    metricsProvider: defaultMetricsProvider,
    prometheus: null,
  };
}

/** The cluster's id, and the settings that decide where its secrets go and who can read them on the way. */
function secretOwnerOf(entry: ClusterEntry): unknown {
  const { id, tls, ssh, socks5, adminServer, prometheus, history } = entry;
  const { members, chroot } = connectionOf(entry.connect);
  const recorder = [history?.quorum ?? [], history?.tls];
  return [id, members, chroot, tls, ssh, socks5, adminServer, prometheus?.url, recorder];
}

/** A missing secret that is not in memory disables only its cluster. Any other error makes the file invalid. */
function fileClustersOf(
  inputs: ConfigInputs,
  collect: ConfigIssueCollector,
): { usable: ClusterSettings[]; disabled: DisabledFileCluster[] } {
  const usable: ClusterSettings[] = [];
  const disabled: DisabledFileCluster[] = [];
  inputs.file?.content.clusters.forEach((entry, index) => {
    const own = new ConfigIssueCollector();
    const owned = ownedBy(inputs, secretOwnerOf(entry));
    const cluster = clusterOf(entry, index, owned, own);
    if (own.faults.length === 0) usable.push(cluster);
    else disabled.push({ cluster, missing: [...own.faults, ...(inputs.memory?.forget(owned.owner) ?? [])] });
    if (!own.hasOnlyMissing) collect.faults.push(...own.faults);
  });
  return { usable, disabled };
}

function clusterOf(
  entry: ClusterEntry,
  index: number,
  inputs: ConfigInputs,
  collect: ConfigIssueCollector,
): ClusterSettings {
  const { members, chroot } = connectionOf(entry.connect);
  if (entry.kerberos !== undefined && entry.sasl !== undefined) {
    const message = 'cannot be used together with sasl: a session has one login';
    collect.faults.push({ source: inputs.file!.name, field: `clusters[${index}].kerberos`, message });
  }
  return {
    id: entry.id,
    label: entry.label ?? entry.id,
    color: entry.color ?? (entry.production ? 'red' : 'blue'),
    labels: entry.labels,
    source: 'file',
    production: entry.production,
    readOnly: entry.readOnly,
    requireReason: entry.requireReason,
    bundled: false,
    members,
    chroot,
    tls: tlsOf(entry, index, inputs, collect),
    credentials: credentialsOf(entry, index, inputs, collect),
    sasl: saslOf(entry, index, inputs, collect),
    kerberos:
      entry.kerberos === undefined
        ? null
        : kerberosOf(entry.kerberos, `clusters[${index}].kerberos`, inputs, collect),
    ssh: sshOf(entry.ssh, `clusters[${index}].ssh`, inputs, collect),
    socks5: socksOf(entry.socks5, `clusters[${index}].socks5`, inputs, collect),
    restart: restartSettingsOf(entry.restart, inputs.absolutePath('.', 'file'), (reference, validate) =>
      secretOf(reference, `clusters[${index}].restart.webhook`, inputs, collect, validate),
    ),
    ...(entry.logs && { logs: logSettingsOf(entry.logs, inputs.absolutePath('.', 'file')) }),
    checks: entry.checks,
    sessionTimeoutMs: entry.sessionTimeoutMs,
    juteMaxBuffer: entry.juteMaxBuffer ?? null,
    adminServer: entry.adminServer === false ? null : (entry.adminServer ?? defaultAdminServer),
    metricsProvider:
      entry.metricsProvider === false ? null : (entry.metricsProvider ?? defaultMetricsProvider),
    prometheus: prometheusOf(entry, index, inputs, collect),
    latencyProbe: entry.latencyProbe,
    writeProbe: entry.writeProbe,
    memberCriticalAfterSeconds: entry.memberCriticalAfterSeconds,
    backups: backupSettingsOf(entry.backups, (folder) => inputs.absolutePath(folder, 'file')),
    protobuf: protobufOf(entry.protobuf, inputs),
    encodings: Object.entries(entry.encodings).map(([path, encoding]) => ({ path, encoding })),
    history: historyOf(entry.history, `clusters[${index}].history`, inputs, collect),
  };
}

function tlsOf(
  { tls }: ClusterEntry,
  index: number,
  inputs: ConfigInputs,
  collect: ConfigIssueCollector,
): ClusterTls | null {
  if (tls === undefined) return null;
  if (tls === true) return { ca: null, cert: null, key: null, servername: null };
  return { ...pemOf(tls, `clusters[${index}].tls`, inputs, collect), servername: tls.servername ?? null };
}
