import { z } from 'zod';
import { epochMs, hexId } from './common';
import { memberRole } from './overview';
import { readingHead } from './reading';

/**
 * GET /ensemble compares the members as last read, and POST reads them again. Neither changes anything.
 * GET /ensemble/restart returns a safe restart order, based on the regular probes.
 */

export const driftGroup = z.enum(['version', 'config', 'servers', 'runtime', 'own']);
export type DriftGroup = z.infer<typeof driftGroup>;
export const driftRow = z.object({
  /** `own`: settings that are expected to differ, such as ports and folders. */
  group: driftGroup,
  name: z.string(),
  /** One value per member, in the order of `members`. Null if not reported. Secrets are masked. */
  values: z.array(z.string().nullable()),
  differs: z.boolean(),
});
export type DriftRow = z.infer<typeof driftRow>;

/** An inconsistency other than differing values. */
export const memberFinding = z.object({
  /**
   * `myid`: the member's id does not match its address in the ensemble's configuration. `sameId`: two members have the
   * same id. `unlisted`: a server is missing from the connection string. `foreign`: a member of the connection string
   * is missing from the ensemble's configuration.
   */
  kind: z.enum(['myid', 'sameId', 'unlisted', 'foreign']),
  member: z.string(),
  /** The actual id, for `myid` and `sameId`. */
  is: z.string().nullable(),
  expected: z.string().nullable(),
});
export type MemberFinding = z.infer<typeof memberFinding>;

export const digestView = z.object({
  verdict: z.enum(['equal', 'diverged', 'unknown']),
  /**
   * Why the verdict is unknown. `none`: a member has digests disabled, or has not logged one yet (it logs one every 128
   * transactions). `noCommon`: no two members logged the same zxid. `unsupported`: fewer than two run 3.6 or later.
   */
  why: z.enum(['alone', 'refused', 'none', 'noCommon', 'unsupported']).nullable(),
  /** The number of zxids that two or more members logged. */
  compared: z.int(),
  /** The zxid of `digests`: the oldest with a mismatch, or else the newest compared. */
  zxid: hexId.nullable(),
  digests: z.array(z.object({ member: z.string(), digest: z.string() })),
  /** Members that reject the command. `enableWith` is the configuration line that would allow it. */
  refusing: z.array(z.string()),
  enableWith: z.string().nullable(),
});
export type DigestView = z.infer<typeof digestView>;

/** A member whose data differs from that of the others. */
const dataDifference = z.object({
  member: z.string(),
  /** The member that it was compared with. For `mismatches`, the member that counts them, if that is another one. */
  other: z.string().nullable(),
  /** A figure or the digest at `zxid`, or the digest mismatches that are counted for each transaction. */
  by: z.enum(['znodes', 'ephemerals', 'dataBytes', 'digest', 'mismatches']),
  value: z.number(),
  /** The other member's figure. */
  against: z.number().nullable(),
  zxid: hexId.nullable(),
  /** When the difference was first and last seen. */
  since: epochMs,
  at: epochMs,
  /** False if no majority shows which side differs. */
  isCertain: z.boolean(),
});
export type DataDifference = z.infer<typeof dataDifference>;

/** The result of comparing the members' data. The problem `dataDiffers` is based on the same result. */
const agreementView = z.object({
  /** `pending`: the members have not yet been compared at the same zxid. `alone`: fewer than two can be compared. */
  result: z.enum(['sameDigests', 'sameCounts', 'different', 'pending', 'alone']),
  differences: z.array(dataDifference),
  /** Set if the result is `pending` because these members report no digest, although others do. */
  withoutDigest: z.array(z.string()).optional(),
});
export type AgreementView = z.infer<typeof agreementView>;

const figure = z.number().nullable();
export const paceRow = z.object({
  member: z.string(),
  role: memberRole,
  /** Milliseconds for a write of the log to reach the disk. */
  fsyncAvg: figure,
  fsyncMax: figure,
  /** Milliseconds from a proposal of the leader to this follower's acknowledgement, as the leader measures. */
  ackAvg: figure,
  ackP99: figure,
  /** Packets that the leader has queued for it. */
  queueAvg: figure,
  queueMax: figure,
  outstanding: figure,
  /** The lag behind the most current member, according to the probes. 0 means in sync. */
  behindMs: figure,
});
export type PaceRow = z.infer<typeof paceRow>;
export const blame = z.object({
  member: z.string(),
  /** `link`: its acknowledgements are slow although its disk is not. */
  what: z.enum(['disk', 'link', 'queue', 'behind', 'outstanding']),
  value: z.number(),
  /** The other members' value, or null if the finding needs no comparison. */
  others: figure,
});
export type Blame = z.infer<typeof blame>;
export const paceView = z.object({
  rows: z.array(paceRow),
  /** Averages cover the time between the last two readings. Null means since each member's counters started. */
  windowMs: figure,
  blamed: z.array(blame),
  /** Whether the members reported enough data for a verdict. */
  judged: z.boolean(),
});
export type PaceView = z.infer<typeof paceView>;

export const balanceView = z.object({
  members: z.array(
    z.object({
      member: z.string(),
      connections: figure,
      /** Share of all connections, 0 to 1. */
      share: figure,
      /** The connection limit per client address. Null if not reported, and 0 if unlimited. */
      perHostMax: figure,
    }),
  ),
  total: z.number(),
  /** The busiest member's connections divided by the mean, so 1 is even. Null if fewer than two members report them. */
  skew: figure,
  /** The addresses closest to the limit in the last reading of sessions, or null before the first. */
  hosts: z
    .object({
      at: epochMs,
      rows: z.array(z.object({ host: z.string(), member: z.string(), connections: z.int(), max: figure })),
    })
    .nullable(),
});
export type BalanceView = z.infer<typeof balanceView>;

/** The settings on which CVEs depend, from the AdminServer. A part is null if it was not read. A missing key is unset. */
const securitySettings = z.object({
  file: z.record(z.string(), z.string()).nullable(),
  properties: z.record(z.string(), z.string()).nullable(),
});
export type SecuritySettings = z.infer<typeof securitySettings>;

export const membersReading = readingHead.extend({
  members: z.array(
    z.object({ name: z.string(), serverId: z.string().nullable(), security: securitySettings.optional() }),
  ),
  drift: z.array(driftRow),
  findings: z.array(memberFinding),
  /** Members that could not be checked, because their id or their entry in the ensemble's configuration is unknown. */
  unjudged: z.array(z.string()),
  agreement: agreementView,
  digests: digestView,
  pace: paceView,
  balance: balanceView,
});
export type MembersView = z.infer<typeof membersReading>;
export const membersResponse = z.object({ reading: membersReading.nullable() });

/** `since`: when the user began the restart, in epoch ms. Members restarted after that count as done. */
export const restartQuery = z.object({ since: z.coerce.number().int().positive().optional() });

export const restartRefusal = z.object({
  why: z.enum([
    'standalone',
    'unknown',
    'noLeader',
    'down',
    'unread',
    'behind',
    'noSpare',
    'recentElection',
    'hidden',
    /** The members' server lists differ or are still being read, so writes may stop without this member. */
    'serverLists',
  ]),
  members: z.array(z.string()),
  /** For `recentElection`: how long to wait. */
  waitMs: figure,
});
export type RestartRefusal = z.infer<typeof restartRefusal>;
export const restartStep = z.object({
  member: z.string(),
  role: z.enum(['observer', 'follower', 'leader']),
  state: z.enum(['done', 'restarting', 'next', 'waiting']),
  doneAt: epochMs.nullable(),
});
export type RestartStep = z.infer<typeof restartStep>;
export const restartResponse = z.object({
  since: epochMs.nullable(),
  /** `hold`: wait for a member that is still starting. */
  state: z.enum(['ready', 'hold', 'refused', 'finished']),
  refusals: z.array(restartRefusal),
  steps: z.array(restartStep),
  at: epochMs,
});
export type RestartResponse = z.infer<typeof restartResponse>;
