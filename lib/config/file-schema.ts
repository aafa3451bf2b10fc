import { isIP } from 'node:net';
import { z } from 'zod';
import { memberCriticalAfterSeconds } from '@/lib/api/cluster-tuning';
import { check, checksMax } from '@/lib/api/checks';
import { clusterColors, clusterLabels, clustersMax } from '@/lib/api/clusters';
import { clusterId } from '@/lib/api/managed-clusters';
import { parseConnectionString } from '@/lib/base/connection-string';
import { withoutPassword } from '@/lib/base/copied-connection';
import { namedEncoding } from '@/lib/api/encodings';
import { listedPorts, portCountFault, withPort } from './member-url';
import { login, accessScopeEntries, publicUrl, roles } from './access-schema';
import { archiveEntry } from './archive-settings';
import { audit } from './audit-schema';
import { destinationEntries } from './backup-destinations';
import { backupEntries } from './backup-schema';
import { alertEntry, heartbeatEntry } from './alert-targets';
import { parseBasePath } from './base-path';
import { bySubtree, filePath, secretReference } from './fields';
import { historyEntry } from './history-schema';
import { kerberosEntry } from './kerberos-schema';
import { manageEntry } from './manage';
import { logsEntry } from './logs-schema';
import { protobufEntry } from './protobuf-schema';
import { restartEntry } from './restart-schema';
import { socksEntry, sshEntry } from './tunnel-schema';

/**
 * The schema of the configuration file (YAML or JSON), and of settings shared with the command line and environment.
 * The file never contains secrets: it names the environment variable or file that does.
 */

export const port = z.int().min(1).max(65_535);

export const hostName = z
  .string()
  .max(253)
  .regex(/^[A-Za-z0-9._:[\]-]+$/, { error: 'must be a host name or an address' });

export const connect = z
  .string()
  .max(20_000)
  .superRefine((text, context) => {
    const connection = parseConnectionString(text);
    if (typeof connection !== 'string') return;
    const message = `must be host:port,host:port/chroot: ${connection}`;
    context.addIssue({ code: 'custom', message, input: withoutPassword(text) });
  });

export const basePath = z.string().transform((text, context) => {
  const parsed = parseBasePath(text);
  if (parsed.fault === null) return parsed.path;
  context.addIssue({ code: 'custom', message: parsed.fault, input: text });
  return z.NEVER;
});

/** An IP address or a CIDR block. */
export const proxyAddress = z
  .string()
  .max(100)
  .refine(
    (text) => {
      const [address = '', bits, ...more] = text.split('/');
      const bitsMax = { 4: 32, 6: 128 }[isIP(address)];
      if (bitsMax === undefined || more.length > 0) return false;
      return bits === undefined || (/^\d{1,3}$/.test(bits) && Number(bits) <= bitsMax);
    },
    { error: 'must be an IP address such as 127.0.0.1, or a block such as 10.0.0.0/8' },
  );

const headerName = z
  .string()
  .max(100)
  .regex(/^[A-Za-z0-9-]+$/, { error: 'must be the name of an HTTP header such as x-forwarded-user' });

const credential = z
  .strictObject({
    scheme: z.string().min(1).max(255),
    ...secretReference,
  })
  .refine((entry) => (entry.secretEnv === undefined) !== (entry.secretFile === undefined), {
    error: 'must have either secretEnv or secretFile',
  });

/** SASL DIGEST-MD5 credentials. The secret is only the password. */
const sasl = z
  .strictObject({
    username: z.string().min(1).max(255),
    ...secretReference,
  })
  .refine((entry) => (entry.secretEnv === undefined) !== (entry.secretFile === undefined), {
    error: 'must have either secretEnv or secretFile',
  });

const tls = z
  .strictObject({
    ca: filePath.optional(),
    cert: filePath.optional(),
    key: filePath.optional(),
    servername: hostName.optional(),
  })
  .refine((entry) => (entry.cert === undefined) === (entry.key === undefined), {
    error: 'must have both cert and key, or neither',
  });

const isMemberUrl = (text: string): boolean =>
  /^https?:\/\//.test(text) &&
  ['80', ...listedPorts(text)].every((one) => URL.canParse(withPort(text, one).replaceAll('{host}', 'host')));

/** A URL with `{host}` in place of each member's host, and one port or one for each member. */
const memberUrl = (example: string) =>
  z
    .string()
    .max(1000)
    .refine(isMemberUrl, {
      error: `must be an http or https URL such as ${example}, or false`,
    });

const label = z.string().regex(/^[a-zA-Z_][a-zA-Z0-9_]*$/, { error: 'must be the name of a label' });

const prometheus = z
  .strictObject({
    url: z
      .string()
      .max(1000)
      .refine((text) => /^https?:\/\/[^@]*$/.test(text) && URL.canParse(text), {
        error: 'must be an http or https URL such as http://prometheus:9090, without a password in it',
      }),
    scheme: z.enum(['bearer', 'basic']).default('bearer'),
    ...secretReference,
    instance: z.string().min(1).max(300).default('{host}:7000'),
    instances: z.record(z.string().max(300), z.string().min(1).max(300)).default({}),
    labels: z.record(label, z.string().max(300)).default({}),
    headers: z
      .record(
        headerName,
        z
          .string()
          .max(1000)
          .regex(/^[\t\x20-\x7e\x80-\xff]*$/, { error: 'must be the value of an HTTP header, in one line' }),
      )
      .default({}),
    parameters: z.record(z.string().min(1).max(100), z.string().max(1000)).default({}),
  })
  .refine((entry) => entry.secretEnv === undefined || entry.secretFile === undefined, {
    error: 'must have secretEnv, secretFile, or neither',
  });

export const defaultMemberCriticalAfterSeconds = 300;

export const clusterEntry = z.strictObject({
  id: clusterId,
  label: z.string().min(1).max(60).optional(),
  connect,
  color: z.enum(clusterColors).optional(),
  labels: clusterLabels.default({}),
  production: z.boolean().default(false),
  readOnly: z.boolean().default(false),
  requireReason: z.boolean().default(false),
  tls: z.union([z.literal(true), tls]).optional(),
  auth: z.array(credential).max(10).default([]),
  sasl: sasl.optional(),
  kerberos: kerberosEntry.optional(),
  ssh: sshEntry.optional(),
  socks5: socksEntry.optional(),
  restart: restartEntry.optional(),
  logs: logsEntry.optional(),
  checks: z.array(check).max(checksMax).default([]),
  sessionTimeoutMs: z.int().min(4_000).max(600_000).default(30_000),
  juteMaxBuffer: z
    .int()
    .min(16_384)
    .max(2 ** 31 - 1)
    .optional(),
  adminServer: z.union([z.literal(false), memberUrl('http://{host}:8080/commands')]).optional(),
  metricsProvider: z.union([z.literal(false), memberUrl('http://{host}:7000/metrics')]).optional(),
  latencyProbe: z.boolean().default(true),
  writeProbe: z.boolean().default(false),
  memberCriticalAfterSeconds: memberCriticalAfterSeconds.default(defaultMemberCriticalAfterSeconds),
  prometheus: prometheus.optional(),
  backups: backupEntries,
  protobuf: protobufEntry,
  encodings: bySubtree(namedEncoding).default({}),
  history: historyEntry,
});
export type ClusterEntry = z.output<typeof clusterEntry>;

export const configFile = z
  .strictObject({
    name: z
      .string()
      .regex(/^[\w.:-]{1,100}$/, { error: 'must have 1 to 100 letters, digits and . _ : -' })
      .optional(),
    host: hostName.optional(),
    port: port.optional(),
    data: filePath.optional(),
    allowedHosts: z.array(hostName).max(100).default([]),
    basePath: basePath.optional(),
    trustedProxies: z.array(proxyAddress).max(100).default([]),
    userHeader: headerName.optional(),
    publicUrl: publicUrl.optional(),
    login: login.optional(),
    requireLogin: z.boolean().default(true),
    mcp: z.boolean().default(false),
    manage: manageEntry.optional(),
    reverseDns: z.boolean().default(true),
    roles,
    masked: accessScopeEntries,
    approval: accessScopeEntries,
    audit,
    sampleEverySeconds: z.int().min(2).max(300).optional(),
    diskBudgetMegabytes: z
      .int()
      .min(16)
      .max(2 ** 30)
      .optional(),
    backupFolders: z.array(filePath).max(50).default([]),
    backupDestinations: destinationEntries,
    archive: archiveEntry.optional(),
    alerts: z.array(alertEntry).max(20).default([]),
    heartbeat: heartbeatEntry.optional(),
    protobuf: protobufEntry,
    clusters: z.array(clusterEntry).max(clustersMax).default([]),
  })
  .superRefine((file, context) => {
    const first = new Map<string, number>();
    file.clusters.forEach((cluster, index) => {
      for (const key of ['adminServer', 'metricsProvider'] as const) {
        const message = portCountFault(cluster[key], cluster.connect);
        if (message !== null)
          context.addIssue({ code: 'custom', path: ['clusters', index, key], message, input: cluster[key] });
      }
      const earlier = first.get(cluster.id);
      if (earlier === undefined) first.set(cluster.id, index);
      else {
        const message = `is the id of clusters[${earlier}] too; ids appear in URLs and must be unique`;
        context.addIssue({ code: 'custom', path: ['clusters', index, 'id'], message, input: cluster.id });
      }
    });
  });
export type ConfigFile = z.output<typeof configFile>;
