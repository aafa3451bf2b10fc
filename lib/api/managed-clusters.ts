import { union, z } from 'zod';
import { parseConnectionString } from '@/lib/base/connection-string';
import { parseSshTarget } from '@/lib/base/ssh-target';
import { clusterTuning, historyKeys } from './cluster-tuning';
import { clusterColors, clusterLabels, clusterSource } from './clusters';
import { znodePath } from './common';

/**
 * /api/settings/clusters and /api/settings/connection-test. A request has the keys of the configuration file's cluster
 * entry, with pasted texts in place of variables and files. No response contains a secret.
 */

export const clusterId = z
  .string()
  .max(60)
  .regex(/^[a-z0-9][a-z0-9-]*$/, { error: 'must be lower-case letters, digits and hyphens' });

const pastedInstead = 'names a variable or file, which only the configuration file may do';
const fileOnly = 'can only be set in the configuration file';
const refusedKeys: Readonly<Record<string, string>> = {
  secretEnv: `${pastedInstead}; send "secret"`,
  secretFile: `${pastedInstead}; send "secret"`,
  keyFile: `${pastedInstead}; send "key"`,
  knownHosts: `${pastedInstead}; send "hostKey"`,
  agent: fileOnly,
  config: fileOnly,
  restart: fileOnly,
  logs: fileOnly,
  kerberos: fileOnly,
  socks5: fileOnly,
  prometheus: fileOnly,
  quorum: fileOnly,
  subtrees: fileOnly,
  auditLogs: fileOnly,
  backups: fileOnly,
  protobuf: fileOnly,
  encodings: fileOnly,
  checks: fileOnly,
};

/** A strict object that explains why it refuses a key of the configuration file. */
const formObject = <Shape extends z.ZodRawShape>(shape: Shape) =>
  z.strictObject(shape, {
    error: (issue) =>
      issue.code === 'unrecognized_keys'
        ? issue.keys
            .map(
              (key) =>
                `"${key}" ${Object.hasOwn(refusedKeys, key) ? refusedKeys[key] : 'is not a known key'}`,
            )
            .join('; ')
        : undefined,
  });

const secret = z.string().min(1).max(4_096);

const pem = (header: RegExp, example: string) =>
  z
    .string()
    .max(200_000)
    .regex(header, { error: `must be pasted text that contains ${example}, not a file name` });
const certificate = pem(/-----BEGIN (TRUSTED )?CERTIFICATE-----/, '-----BEGIN CERTIFICATE-----');
const privateKey = pem(/-----BEGIN ([A-Z]+ )?PRIVATE KEY-----/, '-----BEGIN PRIVATE KEY-----');

const tls = formObject({
  ca: certificate.optional(),
  cert: certificate.optional(),
  key: privateKey.optional().describe('Needed with `cert`. A secret'),
  servername: z
    .string()
    .max(253)
    .regex(/^[A-Za-z0-9._:-]+$/, { error: 'must be a host name or an address' })
    .optional(),
});

const ssh = formObject({
  jump: z
    .string()
    .max(400)
    .refine((text) => typeof parseSshTarget(text)?.user === 'string', {
      error: 'must be one jump host with its user, such as ops@bastion:22',
    }),
  key: privateKey.optional().describe('A secret'),
  secret: secret.optional().describe('The passphrase of `key`, or the password if there is no key'),
  hostKey: z
    .string()
    .max(20_000)
    .regex(/(?:^|\s)(?:ssh|ecdsa)-[\w-]+\s+AAAA[A-Za-z0-9+/=]+/, {
      error: 'must be a public host key such as "ssh-ed25519 AAAA…", or the output of ssh-keyscan',
    })
    .optional()
    .describe('Needed to save. Without it, the connection test returns the key that the host presents'),
});

/** Only the scheme and the ports are free, so that the form cannot make the console request other pages. */
const memberUrl = (path: string, port: number) =>
  z.custom<false | string>(
    (value) =>
      value === false ||
      (typeof value === 'string' &&
        new RegExp(`^https?://\\{host\\}:\\d{1,5}(,\\d{1,5})*${path}$`).test(value) &&
        value.match(/\d+/g)!.every((one) => Number(one) <= 65_535)),
    { error: `must be false, or a URL such as http://{host}:${port}${path} with another scheme or port` },
  );

const text = union([z.literal(false), z.string().max(100)]);

/**
 * The body of POST, PUT and the connection test. A PUT replaces the whole entry, but keeps each secret that it omits
 * while the address stays the same. So does the connection test, if `id` names a cluster from the form.
 */
export const clusterRequest = formObject({
  id: clusterId.optional().describe('Without it, POST derives one from the label or the first host'),
  label: z.string().trim().min(1).max(60).optional(),
  connect: z
    .string()
    .max(20_000)
    .superRefine((given, context) => {
      const connection = parseConnectionString(given, { isPasted: true });
      if (typeof connection === 'string')
        context.addIssue({ code: 'custom', message: `must be host:port,host:port/chroot: ${connection}` });
    }),
  color: z.enum(clusterColors).optional(),
  labels: clusterLabels.default({}),
  production: z.boolean().default(false),
  readOnly: z.boolean().default(false),
  requireReason: z.boolean().default(false),
  tls: union([z.boolean(), tls], {
    error: ({ errors }) => errors[1]?.map(({ path, message }) => [...path, message].join(': ')).join('; '),
  }).optional(),
  auth: z
    .array(
      formObject({
        scheme: z.string().min(1).max(255),
        secret: secret.optional().describe('`user:password` for the scheme `digest`'),
      }),
    )
    .max(10)
    .default([]),
  sasl: formObject({ username: z.string().min(1).max(255), secret: secret.optional() }).optional(),
  ssh: ssh.optional(),
  sessionTimeoutMs: z.int().min(4_000).max(600_000).optional(),
  juteMaxBuffer: z
    .int()
    .min(16_384)
    .max(2 ** 31 - 1)
    .optional(),
  adminServer: text.pipe(memberUrl('/commands', 8080)).optional(),
  metricsProvider: text.pipe(memberUrl('/metrics', 7000)).optional(),
  latencyProbe: z.boolean().default(true).describe('Times a read and a sync on each member'),
  writeProbe: z
    .boolean()
    .default(false)
    .describe(
      'Also times a transaction that changes no znode. Ignored with `readOnly`, or without `latencyProbe`',
    ),
  ...clusterTuning.shape,
  history: formObject(historyKeys).optional(),
});
export type ClusterRequest = z.input<typeof clusterRequest>;
export type FormEntry = z.output<typeof clusterRequest> & { readonly id: string };

/** The keys of a request without its secrets, and the entry's state. */
export const managedCluster = z.object({
  id: z.string(),
  label: z.string(),
  connect: z.string(),
  color: z.enum(clusterColors),
  labels: z.record(z.string(), z.string()),
  production: z.boolean(),
  readOnly: z.boolean(),
  requireReason: z.boolean(),
  tls: union([
    z.literal(true),
    z.object({ ca: z.string().optional(), cert: z.string().optional(), servername: z.string().optional() }),
  ]).optional(),
  auth: z.array(z.object({ scheme: z.string() })),
  sasl: z.object({ username: z.string() }).optional(),
  ssh: z.object({ jump: z.string(), hostKey: z.string().optional() }).optional(),
  sessionTimeoutMs: z.int().optional(),
  juteMaxBuffer: z.int().optional(),
  adminServer: text.optional(),
  metricsProvider: text.optional(),
  latencyProbe: z.boolean(),
  writeProbe: z.boolean(),
  ...clusterTuning.shape,
  /** Only clusters from the `form` can be edited and removed. */
  source: clusterSource,
  /** The secrets that are stored, such as `auth.0.secret`, `sasl.secret`, `tls.key`, `ssh.key` and `ssh.secret`. */
  storedSecrets: z.array(z.string()),
  /**
   * Why a cluster is not in use, or null. `overridden`: the file has the same id, and both entries are
   * listed. `secretsLost`: the key file is missing or was replaced. `duplicate`: it has members of a configured cluster
   * whose roles, masks or approval rules it would bypass. `secretMissing`: a cluster of the file lacks a secret.
   * `bundledStopped`: it is a second connection to the bundled servers, which do not run.
   */
  inactive: z
    .enum(['overridden', 'hostNotAllowed', 'secretsLost', 'duplicate', 'secretMissing', 'bundledStopped'])
    .nullable(),
  /** With `secretMissing`, one message for each missing file or variable. */
  missing: z.array(z.string()).optional(),
  /** The entry for the configuration file, with references in place of secrets. Null unless it is from the form. */
  yaml: z.string().nullable(),
});
export type ManagedCluster = z.infer<typeof managedCluster>;

/** The console cannot determine whether `cluster` is an ensemble that it knows under another address or id. */
const identityQuestion = z.object({
  cluster: z.string(),
  /** Names that ensemble in the answer. */
  ensemble: z.string(),
  /** Its present or last id and address. */
  id: z.string(),
  connect: z.string(),
  isInUse: z.boolean(),
  /** Its schedules, history and undo wait for the answer. Its masks and approval rules apply in any case. */
  pausesWork: z.boolean(),
  /** Whether one has masks or approval rules from the other, which the answer `different` removes. */
  sharesRules: z.boolean(),
  /** `noAnswer`: no member has answered yet. `mayBeCopy`: they resemble each other. `noEvidence`: an empty or closed root. */
  reason: z.enum(['noAnswer', 'mayBeCopy', 'noEvidence']),
});
export type IdentityQuestion = z.infer<typeof identityQuestion>;

/** PUT /api/settings/clusters/{id}/identity */
export const identityAnswer = z.strictObject({
  ensemble: z.string().max(100),
  answer: z.enum(['same', 'different']),
});
export type IdentityAnswer = z.infer<typeof identityAnswer>;

/** GET /api/settings/clusters, and the response of DELETE. POST and PUT return a `managedCluster`. */
export const managedClustersResponse = z.object({
  clusters: z.array(managedCluster),
  questions: z.array(identityQuestion),
  /**
   * Why clusters cannot be added, edited or removed, or null. `turnedOff`: the file says `manage: false`. `notPersonal`:
   * the file says nothing, and the console has a login, a trusted proxy or a public address.
   */
  block: z.enum(['turnedOff', 'notPersonal']).nullable(),
  /** The patterns of `manage.hosts`, or null if all hosts are allowed. */
  hosts: z.array(z.string()).nullable(),
});
export type ManagedClustersResponse = z.infer<typeof managedClustersResponse>;

/** In the order of the test. `ssh` and `tls` are listed only if the cluster uses them. */
export const connectionSteps = ['ssh', 'dns', 'tcp', 'tls', 'session', 'login', 'mntr', 'conf'] as const;
export type ConnectionStepName = (typeof connectionSteps)[number];

export const connectionStep = z.object({
  step: z.enum(connectionSteps),
  /** `warning`: the cluster can be used, with limits. `skipped`: an earlier step failed, or there is nothing to test. */
  status: z.enum(['ok', 'warning', 'failed', 'skipped']),
  /** A warning that needs no action, such as a digest password that nothing can verify. */
  isAdvisory: z.boolean().default(false),
  ms: z.number().nullable(),
  /** What the step found, and what to do. It never quotes a peer that is not ZooKeeper. */
  message: z.object({ en: z.string(), zh: z.string() }).nullable(),
  /** The line of zoo.cfg that would fix it. */
  fix: z.string().nullable(),
});
export type ConnectionStep = z.infer<typeof connectionStep>;

export const memberTest = z.object({
  member: z.string(),
  /** No step failed. */
  ok: z.boolean(),
  steps: z.array(connectionStep),
  version: z.string().nullable(),
  /** `leader`, `follower`, `observer`, `standalone` or `read-only`. */
  role: z.string().nullable(),
});
export type MemberTest = z.infer<typeof memberTest>;

/** A member of the ensemble that `connect` does not name. */
export const checkedMember = z.object({
  /** N of its line `server.N`. */
  id: z.string(),
  /** `host:port`, or null with the state `unknown`. */
  member: z.string().nullable(),
  /** The configuration does not have this port. */
  isGuessed: z.boolean(),
  /**
   * `confirmed`: it answers with this id and the ensemble's server lines. `unconfirmed`: ZooKeeper answers, but does not
   * show them. `foreign`: another server or program answers. `unknown`: no address was found or checked.
   */
  state: z.enum(['confirmed', 'unconfirmed', 'noAnswer', 'unresolved', 'notAllowed', 'foreign', 'unknown']),
});
export type CheckedMember = z.infer<typeof checkedMember>;

export const connectionTestQuery = z.object({
  checkOthers: z
    .enum(['true', 'false'])
    .optional()
    .describe('Also contacts the members that `connect` does not name, without `auth` and `sasl`'),
  path: znodePath.optional().describe('The step `login` checks that the credentials can read this znode'),
});
export type ConnectionTestQuery = z.output<typeof connectionTestQuery>;

/** POST /api/settings/connection-test */
export const connectionTestResponse = z.object({
  /** No step of any member failed. */
  ok: z.boolean(),
  members: z.array(memberTest),
  /** The members of the ensemble that `connect` does not name, as `host:port`. They were not tested. */
  otherMembers: z.array(z.string()),
  /** The configuration has no client port for some of `otherMembers`, so they have the tested member's port. */
  isPortGuessed: z.boolean().default(false),
  /** How many more members the ensemble has, whose addresses are unknown, not allowed or do not resolve. */
  missingMembers: z.int().default(0),
  /** With `checkOthers`, the members that `connect` does not name, and what answers at their addresses. */
  checkedMembers: z.array(checkedMember).default([]),
  /** Why the addresses do not seem to be different members of one ensemble. */
  warnings: z.array(z.object({ en: z.string(), zh: z.string() })).default([]),
  /** The one address leads to several members, and the console knows no others. Its warning then asks for nothing. */
  isOnlyAddress: z.boolean().optional(),
  /** `connect` with the other members added, or null if there are none. */
  suggestedConnect: z.string().nullable(),
  /** The key that the jump host presented, if it is not trusted yet. Send `key` as `ssh.hostKey` to trust it. */
  hostKey: z.object({ key: z.string(), fingerprint: z.string() }).nullable(),
});
export type ConnectionTestResponse = z.infer<typeof connectionTestResponse>;
