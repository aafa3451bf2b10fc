import { z } from 'zod';
import { epochMs, hexId } from './common';
import { restoreLimits } from './limits';
import { recorderStates } from './recorder';

/**
 * GET /recovery/span returns the points in time for which the recorder's files can rebuild the whole ensemble. It reads
 * only the console's disk, so it also answers while the ensemble is down. PUT /recovery-retention returns the same.
 * All times are by the console's clock.
 */

const point = z.object({ at: epochMs, zxid: hexId });

export const restorableSpan = z.object({
  /** Every point from `from` to `to` can be restored exactly. */
  from: point,
  to: point,
  /** The size of the tree at `to`, with the root and /zookeeper. */
  znodes: z.int().nullable(),
  /**
   * Null if the recorder can continue it. `gap`: the recorder missed transactions. `replaced`: the ensemble then had
   * another tree or an older state, as when empty members elect a leader, so this may be the only copy.
   */
  ending: z.enum(['gap', 'replaced']).nullable(),
  /** A source for `zkData recover build` with only this span. Null without the `backups` permission. */
  folder: z.string().nullable(),
});
export type RestorableSpan = z.infer<typeof restorableSpan>;

export const restoreRetention = z.strictObject({
  hours: z.int().min(1).max(restoreLimits.hoursMax),
  bytes: z.int().min(restoreLimits.bytesMin).max(restoreLimits.bytesMax),
});

export const recoverySpan = z.object({
  recorder: z.enum(recorderStates),
  /** Only a recorder that follows a `leader` keeps snapshots and logs. An opened `snapshot` has no recorder. */
  source: z.enum(['leader', 'watch', 'snapshot']),
  /** Oldest first. Zxids of different spans may overlap. */
  spans: z.array(restorableSpan),
  /** The recorder's folder on the console's machine. Null without the `backups` permission. */
  folder: z.string().nullable(),
  /** Why the caller cannot download data folders. They have all znodes, regardless of ACLs, masks and a chroot. */
  refusal: z.enum(['permission', 'chroot']).nullable(),
  /** The members' `myid`, or null if the console has never seen the ensemble's configuration. */
  serverIds: z.array(z.string()).nullable(),
  /** The highest zxid that the console has seen, also before the ensemble was replaced. */
  newestZxid: hexId,
  retention: z.object({
    hours: z.int(),
    bytes: z.int(),
    /** The configuration file sets the limits, so the page cannot. */
    isConfigured: z.boolean(),
    isLimitedByBudget: z.boolean().optional(),
  }),
  disk: z.object({
    bytes: z.int(),
    /** The size of the newest snapshot. */
    snapshotBytes: z.int(),
    /** Null until the span is long enough for an estimate. */
    logBytesPerHour: z.int().nullable(),
  }),
});
export type RecoverySpan = z.infer<typeof recoverySpan>;
