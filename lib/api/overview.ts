import { z } from 'zod';
import { availabilityView } from './availability';
import { backupProblem } from './backups';
import { difference, problem, silence } from './problems';
import { epochMs, hexId } from './common';
import { reasoning } from './evidence';
import { faultCode } from './fault-code';
import { criterionNames, criterionReasons, criterionStates, type CriterionReason } from './health-criteria';
import { memberLatency } from './latency';
import { restartProgress } from './restarts';

/** GET /api/clusters/:cluster/overview: each member as last probed (bounded, shared by all browsers). */
export const memberRole = z.enum([
  'leader',
  'follower',
  'observer',
  'standalone',
  'readOnly',
  'looking',
  'unknown',
  'down',
]);
export type MemberRole = z.infer<typeof memberRole>;

/** How a member was read, best first. */
export const probeSource = z.enum(['mntr', 'adminServer', 'prometheus', 'srvr', 'client', 'none']);
export type ProbeSource = z.infer<typeof probeSource>;

/** Something the console cannot see on a member, and the line of its configuration that would change that. */
export const blindSpot = z.object({
  what: z.enum([
    /** The member rejects the four-letter word. */
    'mntr',
    'srvr',
    /** The member responds to other four-letter words, but not to `mntr`. */
    'mntrUnanswered',
    /** The member closes each connection without a response. */
    'closes',
    'adminServer',
    'ruok',
    'unreachable',
    'notServing',
    'sharedAddress',
    'sharedAdminServer',
  ]),
  message: z.string(),
  /** Set if the message says more than `what`. */
  faultCode: faultCode.optional(),
  enableWith: z.string().nullable(),
  /** The host and port of the AdminServer that the message is about. */
  endpoint: z.string().optional(),
});
export type BlindSpot = z.infer<typeof blindSpot>;

/** Whether a member takes part in its ensemble, from its own answer or from those of the others. */
export const presence = z.enum([
  'serving',
  /** It answers, and is in no quorum. */
  'notServing',
  /** It does not answer, and other evidence, such as the leader's follower count, shows that it is in no quorum. */
  'down',
  'unknown',
]);
export type Presence = z.infer<typeof presence>;

export const memberView = z.object({
  /** `host:port` as configured; the member's name everywhere. */
  name: z.string(),
  /** The N of `server.N`, from the ensemble's configuration or the member's own. Null if neither has it. */
  serverId: z.string().nullable(),
  role: memberRole,
  /** Whether it answers the console. */
  up: z.boolean(),
  presence: presence.optional(),
  /** When the console first observed the current value of `up`. */
  since: epochMs,
  /** Its state when it last served requests. This is retained while it is down. */
  lastSeen: z.object({ role: memberRole.nullable(), zxid: hexId.nullable() }),
  /** When this row was read. It is stale while a probe is still pending. */
  probedAt: epochMs,
  source: probeSource,
  version: z.string().nullable(),
  /** Apache's server or the bundled one. Null if unknown. */
  product: z.enum(['apache', 'zoodeck']).nullable(),
  /** The official product name, such as `ClickHouse Keeper`. Null if unknown. */
  productName: z.string().nullable(),
  zxid: hexId.nullable(),
  /** The lag behind the most current member, according to the probes. Null if in sync or unknown. */
  lag: z.object({ ms: z.number(), atLeast: z.boolean() }).nullable(),
  /** Set while the problem `dataDiffers` names this member. */
  hasDifferentData: z.boolean().optional(),
  latency: memberLatency.optional(),
  /** Since the member started, or its statistics were reset. */
  latencyMs: z.object({ min: z.number(), avg: z.number(), max: z.number() }).nullable(),
  /** Without the console's connections, which are `ownConnections`. */
  connections: z.number().nullable(),
  ownConnections: z.number().nullable().optional(),
  outstanding: z.number().nullable(),
  znodes: z.number().nullable(),
  watches: z.number().nullable(),
  ephemerals: z.number().nullable(),
  dataBytes: z.number().nullable(),
  packetsReceived: z.number().nullable(),
  packetsSent: z.number().nullable(),
  uptimeMs: z.number().nullable(),
  openFiles: z.number().nullable(),
  openFilesMax: z.number().nullable(),
  probeMs: z.number(),
  fault: z.string().nullable(),
  faultCode: faultCode.optional(),
  blindSpots: z.array(blindSpot),
  answers: z
    .array(z.object({ role: memberRole, at: epochMs, version: z.string().nullable() }))
    .optional()
    .describe('Only if the address leads to several members: the last answer in each role.'),
});
export type MemberView = z.infer<typeof memberView>;

/** Member up, down, role changed, session lost or back: newest first, at most 50. */
export const clusterEvent = z.object({
  at: epochMs,
  kind: z.enum([
    'memberUp',
    'memberDown',
    'roleChanged',
    'sessionLost',
    'sessionBack',
    'memberRestarted',
    /** The cluster's zxid went backwards. `from` and `to` are zxids. */
    'setBack',
    /** A user acknowledged a loss of data as intended, or undid that. */
    'lossAcknowledged',
    'lossReopened',
    /** The epoch rose behind an address of several members, so the leader is unknown. `from` and `to` are epochs. */
    'election',
  ]),
  member: z.string().nullable(),
  from: z.string().nullable(),
  to: z.string().nullable(),
});
export type ClusterEvent = z.infer<typeof clusterEvent>;

/** Quorum safety, as far as the console can see it. Observers never count. */
export const quorumView = z.object({
  mode: z.enum(['standalone', 'ensemble', 'unknown']),
  /** Null if unknown, as when the connection string lists only a part of an ensemble that does not report its servers. */
  voters: z.int().nullable(),
  /** The distinct voters that are known to be in sync. Without a leader: known to be running. */
  votersUp: z.int().nullable(),
  /** How many more voters may be in sync or running, besides `votersUp`. */
  votersUnknown: z.int().optional(),
  /** Whether the ensemble can commit. */
  writes: z.enum(['yes', 'no', 'unknown']).optional(),
  /** How many arbitrary voters may fail. Null if that cannot be known. */
  canLose: z.int().nullable(),
  /** A lower bound, if `canLose` is null. */
  canLoseAtLeast: z.int().optional(),
  /**
   * Unverified premises of the figures: all voters are listed, no voter has a weight, no id is used twice, the
   * followers that only the leader reports have finished loading the data, and all members have the same server list.
   */
  assumes: z.array(z.enum(['allListed', 'equalVotes', 'distinctIds', 'dataLoaded', 'sameLists'])).optional(),
  /** Set if the members' server lists differ, or are being read: the members without which writes may stop. */
  needed: z.array(z.string()).optional(),
  /** Addresses of the connection string that the ensemble's configuration does not have. */
  removed: z.array(z.string()).optional(),
  /** Whether the running voters form a quorum. Null if unknown. */
  holds: z.boolean().nullable(),
  observers: z.int().nullable(),
  observersUp: z.int().nullable(),
  /** How many of `observers` are missing from the connection string, so that their state is unknown. */
  observersUnlisted: z.int().optional(),
  /** The quorum is hierarchical (groups and weights), so the number of voters does not decide it. */
  grouped: z.boolean(),
  /** Servers of the ensemble that are missing from the connection string. */
  unlisted: z.array(z.string()),
  /** The version of /zookeeper/config in hex. Null if it could not be read or matched with the members. */
  configVersion: z.string().nullable(),
});

/** Why a leader stopped leading, according to the console's probes. */
export const leaderDeparture = z.object({
  cause: z.enum([
    /** Its process exited and has not restarted. */
    'ended',
    'restarted',
    /** Its process was running, but did not respond. */
    'hung',
    /** Its address was unreachable. */
    'cutOff',
    /** It responded to every probe. Either it hung too briefly to be noticed, or it lost the other members. */
    'lostQuorum',
  ]),
  /** How long it was unresponsive between two successful probes. Null if it never was, or still is. */
  silence: z.object({ leastMs: z.number(), mostMs: z.number() }).nullable(),
  /** How long no write was acknowledged. `mostMs` is null if only the lower bound is known. */
  withoutWrites: z.object({ leastMs: z.number(), mostMs: z.number().nullable() }).nullable(),
});

/** One leader's term. Inexact times come from probes, and may be off by one probe interval. */
export const leaderTerm = z.object({
  leader: z.string(),
  epoch: z.int().nullable(),
  from: epochMs,
  fromExact: z.boolean(),
  /** When the term ended or the leader was last seen. Null for the current leader. */
  to: epochMs.nullable(),
  /** The time between the previous leader and this one. Null if the console was not probing then. */
  withoutLeaderMs: z.number().nullable(),
  /** True if the new leader measured `withoutLeaderMs`. Otherwise it is an upper bound. */
  withoutExact: z.boolean(),
  /** Why the previous leader stopped leading. Null if the console was not probing then. */
  departure: leaderDeparture.nullable(),
});
export type LeaderTerm = z.infer<typeof leaderTerm>;

/** The load that the console currently puts on this cluster. */
export const ownCost = z.object({
  sessions: z.int(),
  /** The sessions of the latency probe, which `sessions` leaves out. */
  probeSessions: z.int().optional(),
  watches: z.int(),
  browsers: z.int(),
  probesPerMinute: z.number(),
});

/** The last time that the zxid went backwards, because the cluster was replaced or restored from older data. */
export const zxidRegression = z.object({ at: epochMs, from: hexId, to: hexId });
export type ZxidRegression = z.infer<typeof zxidRegression>;

/** For each criterion of health, whether it is met, and the evidence or why there is none. */
const healthCriteria = z.record(
  z.enum(criterionNames),
  z.object({
    state: z.enum(criterionStates),
    because: z.enum(Object.keys(criterionReasons) as CriterionReason[]),
  }),
);

export const overviewResponse = z.object({
  members: z.array(memberView),
  quorum: quorumView,
  /** The observations that `quorum` is based on, and the possible causes of the members' worst problem. */
  verdict: reasoning.optional(),
  criteria: healthCriteria.optional(),
  /** Absent for a snapshot. */
  availability: availabilityView.optional(),
  /** Newest first; empty for a standalone server. */
  terms: z.array(leaderTerm),
  events: z.array(clusterEvent),
  cost: ownCost,
  setBack: zxidRegression.nullable(),
  /** Null unless a rolling restart is running. */
  restart: restartProgress.nullable(),
  /** Most urgent first: by severity, and then by whom they affect. */
  problems: z.array(problem),
  /** Informational findings that need no action. */
  notes: z.array(problem),
  /** Metrics that differ strongly from an hour or a day ago. */
  differences: z.array(difference),
  /** Problems whose alerts are silenced. Null if no alert target is configured. */
  silences: z.array(silence).nullable(),
  /** Backups that failed, are overdue or are missing. */
  backups: z.array(backupProblem),
  /** The tree has only ZooKeeper's own znodes. */
  emptyTree: z.boolean().nullable(),
  sampleLoaded: z.boolean().nullable(),
  refreshedAt: epochMs,
});
export type OverviewResponse = z.infer<typeof overviewResponse>;
