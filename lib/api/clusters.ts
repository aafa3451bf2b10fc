import { z } from 'zod';
import { standby } from './archive';
import { availabilityFigure } from './availability';
import { rolePermissions } from '@/lib/access/permissions';
import { epochMs, hexId } from './common';
import { faultCode } from './fault-code';
import { calmStates, observedStates, requestStates } from './first-line';
import { criterionNames } from './health-criteria';
import { currentLatency, probeMode } from './latency';
import { problem } from './problems';
import { redundancies } from './redundancy';
import { restartProgress } from './restarts';
import { snapshotView } from './snapshots';
import { verdictTitles, verdictTones } from './verdict';

/** GET /api/clusters: the configured clusters. The response never contains credentials. */
export const sessionState = z.enum([
  'connecting',
  'connected',
  'readOnly',
  'disconnected',
  'authFailed',
  'idle',
]);
export type SessionState = z.infer<typeof sessionState>;

/** The console's own session to a cluster. */
export const sessionView = z.object({
  state: sessionState,
  sessionId: hexId.nullable(),
  /** The member the session is on, `host:port`. */
  member: z.string().nullable(),
  timeoutMs: z.int().nullable(),
  since: epochMs,
  /** Newest zxid seen in any reply. */
  zxid: hexId,
  /** Why it is not connected, and when the next attempt is due. */
  fault: z.string().nullable(),
  faultCode: faultCode.optional(),
  nextAttemptAt: epochMs.nullable(),
});
export type SessionView = z.infer<typeof sessionView>;

/** The cached result of the last probes. Requesting it does not probe any member. */
export const clusterHealth = z.object({
  /** The time of the oldest of these probes. */
  at: epochMs,
  members: z.int(),
  down: z.array(z.string()),
  /** How many of `members` are up, as on the Overview. If `isUpLowerBound`, more may be. */
  up: z.int().optional(),
  isUpLowerBound: z.boolean().optional(),
  /** Each address leads to several members, so `members` and `up` count addresses. */
  isShared: z.boolean().optional(),
  /** The leader or standalone server, or null if no probed member reports that role. */
  leader: z.string().nullable(),
  /** A running member is looking for a leader. */
  looking: z.boolean(),
  /** The most severe problem. */
  problem: problem.nullable(),
  /** The five most severe problems, of `problemCount`. */
  problems: z.array(problem),
  problemCount: z.int(),
  /** How many of them do not change the verdict, because they are about an application, a client or the console. */
  otherProblemCount: z.int(),
  /** The applications, brokers and other subjects that serve nobody. Absent if there are none. They never change `verdict`. */
  downSubjects: z
    .object({
      names: z.array(z.string()).describe('The first two of `count`.'),
      count: z.int(),
      tone: z.enum(['warn', 'danger']),
      isUnchecked: z.boolean().describe('They were down at their last reading, and cannot be checked now.'),
    })
    .optional(),
  /** The number of critical problems on the caller's Alerts page. Only if the request has an `id`. */
  criticalCount: z.int().optional(),
  /** ZooKeeper's own verdict, as on the Overview. */
  verdict: z.object({
    title: z.enum(verdictTitles),
    tone: z.enum(verdictTones),
    /** The voters that are not known to be up. */
    votersDown: z.int(),
    growth: z.enum(['znodes', 'watches']).nullable(),
    /** The criteria of health for which the console has no evidence. The Overview's `criteria` say why. */
    unchecked: z.array(z.enum(criterionNames)).optional(),
    /** The parts of the sentence that pages show: the leading problem or note, or else what was observed. */
    line: z.object({
      problem: problem.nullable(),
      observed: z.enum(observedStates).nullable(),
      members: z.array(z.string()),
      requests: z.enum(requestStates),
      voters: z.object({ up: z.int(), all: z.int() }).nullable(),
      calm: z
        .enum(calmStates)
        .nullable()
        .optional()
        .describe('Set if pages show the cluster in green. `working`: some voters cannot be verified.'),
    }),
  }),
  /** Several probes in a row are overdue, so the other fields may be outdated. */
  isStale: z.boolean(),
  /** How many members report that they are leader, follower, observer or standalone. */
  serving: z.int(),
  /** The fault tolerance, as on the Overview. Null for a standalone server, and unless writes are known to work. */
  redundancy: z.enum(redundancies).nullable().default(null),
  /** How many voters the connection string does not list. */
  unlistedVoters: z.int().default(0),
  /** The distinct versions of the members, each as last reported. */
  versions: z.array(z.string()),
  /** The highest values that a member reports. Null if none does. `latencyMs` is the average since its start. */
  znodes: z.number().nullable(),
  dataBytes: z.number().nullable(),
  latencyMs: z.number().nullable(),
  /** For each kind of request, the slowest member's. */
  latency: currentLatency.optional(),
  /** As on the Overview. Absent for a snapshot. */
  availability: availabilityFigure.optional(),
});
export type ClusterHealth = z.infer<typeof clusterHealth>;

export const clusterColors = ['blue', 'teal', 'violet', 'pink', 'orange', 'red', 'grey'] as const;

/** `option` is `--connect` or its environment variable. */
export const clusterSource = z.enum(['bundled', 'option', 'file', 'form', 'snapshot']);
export type ClusterSource = z.infer<typeof clusterSource>;

export const clustersMax = 2_000;
const labelsMax = 20;

export const clusterLabels = z
  .record(
    z.string().regex(/^[\p{L}\p{N}_][\p{L}\p{N}_./-]{0,62}$/u, {
      error: 'must be a label name of at most 63 letters, digits and _ . / -',
    }),
    z.string().max(100),
  )
  .refine((labels) => Object.keys(labels).length <= labelsMax, {
    error: `must have at most ${labelsMax} labels`,
  });

/** Why changes are rejected: the cluster is read-only, or the caller has no role that allows changes. */
export const changeRefusal = z.enum(['readOnly', 'noRight']);
export type ChangeRefusal = z.infer<typeof changeRefusal>;

/** Permissions for path patterns as in roles. Null `paths` means the whole cluster. */
export const grant = z.object({
  can: z.array(z.enum(rolePermissions)),
  paths: z.array(z.string()).nullable(),
});
export type Grant = z.infer<typeof grant>;

export const clusterView = z.object({
  id: z.string(),
  label: z.string(),
  color: z.enum(clusterColors),
  labels: z.record(z.string(), z.string()).default({}),
  source: clusterSource.default('file'),
  /** The UI marks production clusters prominently. */
  production: z.boolean(),
  readOnly: z.boolean(),
  /** Null if changes are allowed. */
  refusesChanges: changeRefusal.nullable(),
  /** Set while the whole console is read-only. */
  standby: standby.optional(),
  /** The caller's permissions. Null if the console has no login, so that everything is allowed. */
  grants: z.array(grant).nullable(),
  requireReason: z.boolean(),
  probes: probeMode.optional(),
  /** Patterns of the paths whose changes need approval, limited to those that the caller may read. */
  approvalPaths: z.array(z.string()).default([]),
  /** The same for the masks of the configuration. */
  maskedPaths: z.array(z.string()).optional(),
  /** True for the server that `npm start` launched. */
  bundled: z.boolean(),
  members: z.array(z.string()),
  /** The name that pages show for each of `members`, in the same order. */
  shortNames: z.record(z.string(), z.string()).optional(),
  /** The members that are known to be ClickHouse Keeper. */
  keepers: z.array(z.string()),
  chroot: z.string(),
  tls: z.boolean(),
  /** Schemes the console authenticates with, e.g. `digest`; never the secrets. */
  authSchemes: z.array(z.string()),
  /** The console's SASL user, or null without SASL. */
  saslUser: z.string().nullable(),
  usesKerberos: z.boolean(),
  session: sessionView,
  /** Null until every member was read once. */
  health: clusterHealth.nullable(),
  /** Null unless a rolling restart is running. */
  restart: restartProgress.nullable(),
  /** How many applications were found that the caller may see. */
  applications: z.int().default(0),
  /** `interrupted` jobs wait to be resumed or abandoned, and `waiting` jobs wait for approval. */
  jobs: z.object({ running: z.int(), interrupted: z.int(), waiting: z.int().default(0) }),
  /** Only for an opened snapshot. */
  snapshot: snapshotView.optional(),
});
export type ClusterView = z.infer<typeof clusterView>;
/** A cluster without the parts that change with every reading. */
export type ClusterInfo = Omit<ClusterView, 'session' | 'health'>;

export const clustersQuery = z.object({
  id: z.string().optional().describe('Lists only this cluster. The list is empty if it is unknown'),
  name: z.string().max(200).optional().describe('Lists only the clusters whose id or label contains this'),
  limit: z.coerce.number().int().min(1).max(clustersMax).optional().describe('Lists only the first clusters'),
});
export type ClustersQuery = z.infer<typeof clustersQuery>;

export const clustersResponse = z.object({
  clusters: z.array(clusterView),
  version: z.string(),
  /** The console's own problems, such as overload. Absent if there are none, or if the list is filtered. */
  consoleProblems: z.array(problem).optional(),
  /** When the list was built, in epoch milliseconds. Only for a large fleet, whose list may be some seconds old. */
  builtAt: z.number().optional(),
});
export type ClustersResponse = z.infer<typeof clustersResponse>;
