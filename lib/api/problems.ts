import { z } from 'zod';
import { epochMs, hexId } from './common';
import { reasoning } from './evidence';
import { problemKindNames, type ProblemKind } from './problem-kinds';

/** The current problems of a cluster, derived from its members' metrics. */
export const problemKind = z.enum(problemKindNames as [ProblemKind, ...ProblemKind[]]);

/** The znode and the client that cause a problem, from queries to the members. */
export const problemOrigin = z.object({
  /** The znode that changes, or the root of the subtree with most of the growth. */
  place: z
    .object({
      path: z.string(),
      /** Changes per second of a watch storm; else znodes, bytes or watches. */
      count: z.number(),
      /** Watches on the znode of a watch storm. */
      watches: z.int().nullable(),
    })
    .nullable(),
  client: z
    .object({
      /** The writer's `host:port`, or the host with most of the growth. */
      address: z.string(),
      /** The writer's session. */
      session: hexId.nullable(),
      /** The writer's requests per second, or the host's share of the count that grew. */
      count: z.number().nullable(),
      /** False if another client may be the cause. */
      isCertain: z.boolean(),
    })
    .nullable(),
});
export type ProblemOrigin = z.infer<typeof problemOrigin>;

/** The console can no longer read what would show whether a problem is over. `why` is a clause. */
const unchecked = z.object({ since: epochMs, why: z.object({ en: z.string(), zh: z.string() }) });
export type Unchecked = z.infer<typeof unchecked>;

export const problem = z.object({
  kind: problemKind,
  /** A `note` is informational and needs no action. */
  tone: z.enum(['note', 'warn', 'danger']),
  /** Null if the problem affects all members. */
  member: z.string().nullable(),
  /** Set if `member` is an observer. */
  isOfObserver: z.literal(true).optional(),
  /** The name of the check, for that kind. */
  check: z.string().optional(),
  /** What it is about: an application, a broker, a topic, a check's znode, an alert target, a backup schedule, a task or a file. */
  target: z.string().optional(),
  /** The name of the Dubbo application or the registered service that it is about. */
  application: z.string().optional(),
  /** Set if its `target` serves nobody. */
  isDown: z.literal(true).optional(),
  /** The number of consumers, partitions or shards that suffer. */
  affected: z.int().optional(),
  /** The znodes of its `target`. Roles and the `paths` of alert targets are matched against them. */
  paths: z.array(z.string()).optional(),
  /** When the problem began, within the range of the console's samples. */
  since: epochMs,
  /** Set if the timeline has another start than `since`, as for a problem that returned within a minute. Pages show this one. */
  began: epochMs.optional(),
  /** The abnormal value: milliseconds, a count or bytes. */
  value: z.number(),
  /** The reference value: that of the other members, the limit, or an earlier value. */
  against: z.number().nullable(),
  /** False if the metrics allow another explanation. */
  isCertain: z.boolean(),
  /** Text parameters for the message, such as names, addresses and settings. */
  words: z.record(z.string(), z.string()).optional(),
  /** Absent until the members have been queried, or if the query would be too expensive. */
  origin: problemOrigin.optional(),
  /** A clause that says why the console cannot look for the client, such as a list that is too long. */
  whyNoClient: z.object({ en: z.string(), zh: z.string() }).optional(),
  /** For comparisons and checks: the subtrees read besides `origin`. A null path means the cluster's backups. For backups: their subtrees. */
  sources: z.array(z.object({ cluster: z.string(), path: z.string().nullable() })).optional(),
  /** Set while the problem cannot be checked. The other fields are then those of an earlier reading. */
  unchecked: unchecked.optional(),
  ...reasoning.shape,
});
export type Problem = z.infer<typeof problem>;
export type ProblemOf<Kind extends ProblemKind> = Problem & { kind: Kind };

export const moreProblems = z
  .int()
  .optional()
  .describe('How many more problems of this kind began within the same five minutes, and are not listed.');

/** A metric of the busiest member, now, an hour ago and a day ago. */
export const difference = z.object({
  name: z.enum(['connections', 'watches', 'znodes', 'ephemerals', 'dataBytes']),
  now: z.number(),
  before: z.array(z.object({ at: epochMs, value: z.number() })),
});
export type Difference = z.infer<typeof difference>;

/** POST /silences: suppresses a problem's alerts. A past `until` ends the silence. For a check or target, `member` is its name. */
export const silence = z.strictObject({
  kind: problemKind,
  member: z.string().nullable(),
  /** For a check: one of its znodes, or empty for its problem without a znode. Without it, the silence covers all. */
  target: z.string().optional(),
  until: epochMs,
});
export type Silence = z.infer<typeof silence>;
export const silencesResponse = z.object({ silences: z.array(silence) });

/** PUT /acknowledged-loss. `lossAt` is `words.lossAt` of the problem `dataLost`, as a number. */
export const acknowledgeLossBody = z.strictObject({ lossAt: epochMs });
export const acknowledgedLoss = z.object({ isAcknowledged: z.boolean() });
