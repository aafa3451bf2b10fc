import { z } from 'zod';
import { epochMs, hexId } from './common';
import { problemKindNames, type ProblemKind } from './problem-kinds';

/** What is wrong with a cluster now, as far as its members' figures show. The worst comes first. */
export const problemKind = z.enum(problemKindNames as [ProblemKind, ...ProblemKind[]]);

/** Where a problem comes from and who causes it, as members answered when the console asked them. */
export const problemOrigin = z.object({
  /** The znode that changes, or the one that most of what grew is below. */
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
      /** `host:port` of one that writes; the host that has most of what grew. */
      address: z.string(),
      /** The session of one that writes. */
      session: hexId.nullable(),
      /** Requests per second of one that writes; else how many it has. */
      count: z.number().nullable(),
      /** False where others may be the cause. */
      isCertain: z.boolean(),
    })
    .nullable(),
});
export type ProblemOrigin = z.infer<typeof problemOrigin>;

export const problem = z.object({
  kind: problemKind,
  /** `note`: worth knowing, and nobody need do anything. */
  tone: z.enum(['note', 'warn', 'danger']),
  /** Null where it concerns all members. */
  member: z.string().nullable(),
  /** The name of the check, for that kind. */
  check: z.string().optional(),
  /** Since when, as far as the console's samples reach. */
  since: epochMs,
  /** Milliseconds, a count or bytes: the figure that is wrong. */
  value: z.number(),
  /** What it is compared with: the other members' figure, the limit, or the figure of before. */
  against: z.number().nullable(),
  /** False where the figures allow another explanation. */
  isCertain: z.boolean(),
  /** Names, addresses and settings that its sentence has beside the figures. */
  words: z.record(z.string(), z.string()).optional(),
  /** Absent until members were asked, and where that would cost them too much. */
  origin: problemOrigin.optional(),
  /** Of comparisons and checks: the subtrees that they read beside `origin`. A null path stands for the cluster's backups. */
  sources: z.array(z.object({ cluster: z.string(), path: z.string().nullable() })).optional(),
});
export type Problem = z.infer<typeof problem>;

/** A figure of the busiest member, and what it was an hour and a day ago. */
export const difference = z.object({
  name: z.enum(['connections', 'watches', 'znodes', 'ephemerals', 'dataBytes']),
  now: z.number(),
  before: z.array(z.object({ at: epochMs, value: z.number() })),
});
export type Difference = z.infer<typeof difference>;

/** POST /silences: no alert of this problem is sent until then; a time in the past ends that. For a check, `member` is its name. */
export const silence = z.strictObject({ kind: problemKind, member: z.string().nullable(), until: epochMs });
export type Silence = z.infer<typeof silence>;
export const silencesResponse = z.object({ silences: z.array(silence) });
