import { z } from 'zod';
import { jobView } from '@/lib/api/jobs';
import { storedActor } from '@/lib/services/core/access/stored-actor';
import { storedAcl, storedNodeKind, storedStrings } from '@/lib/services/core/databases/stored-values';
import { storedPairs } from '../items/pairs';

/** The JSON columns of jobs and items. A new field of `jobView` needs a default there, because stored jobs lack it. */

const undo = jobView.shape.undo.unwrap();

export const storedFacts = jobView
  .omit({
    id: true,
    cluster: true,
    kind: true,
    path: true,
    state: true,
    plannedAt: true,
    by: true,
    resumable: true,
    items: true,
    leastSeconds: true,
    speed: true,
    move: true,
    done: true,
    total: true,
    isPartial: true,
    unanswered: true,
    faultCount: true,
    faults: true,
    error: true,
    mayDecide: true,
    mayUndo: true,
    isOwn: true,
    isUndone: true,
  })
  .extend({
    // Before `kept` existed, a job that was too large kept all but its values.
    undo: undo
      .extend({ kept: undo.shape.kept.unwrap().optional() })
      .transform(({ kept, ...rest }) => ({ ...rest, kept: kept ?? (rest.isTooLarge ? 'versions' : 'all') }))
      .prefault({ bytes: 0, isTooLarge: false }),
    touched: z
      .array(z.looseObject({ cluster: z.string(), paths: storedStrings, isSource: z.boolean().optional() }))
      .optional(),
    author: storedActor.optional(),
    pairs: storedPairs.optional(),
    lacksEarlyEntries: z.boolean().optional(),
    namesSources: z.boolean().optional(),
  })
  .loose();

/** The items that await their reply. A batch of ACLs, or a chunk of an earlier release, is not one transaction. */
export const storedSent = z.object({
  seqs: z.array(z.int()).default([]),
  isOneTransaction: z.boolean().default(false),
});
export type SentItems = z.infer<typeof storedSent>;

export const storedError = jobView.shape.error;

export const storedItemArgs = z.looseObject({
  version: z.int().optional(),
  aversion: z.int().optional(),
  seenAcl: z.array(z.object({ perms: z.int(), scheme: z.string(), id: z.string() })).optional(),
  cversion: z.int().optional(),
  numChildren: z.int().optional(),
  czxid: z.string().optional(),
  mzxid: z.string().optional(),
  acl: storedAcl.optional(),
  isEphemeral: z.boolean().optional(),
  reads: z.number().optional(),
  kind: storedNodeKind.optional(),
  parentKind: storedNodeKind.optional(),
  undoes: z.int().optional(),
  temporaryAcl: z.enum(['children', 'counter']).optional(),
  next: z.int().optional(),
  wasSent: z.boolean().optional(),
  isRecorded: z.boolean().optional(),
  recordedAcl: storedAcl.optional(),
  syncedFrom: z
    .looseObject({ cluster: z.string(), path: z.string(), isMasked: z.boolean().optional() })
    .optional(),
  source: z
    .looseObject({
      cluster: z.string(),
      path: z.string(),
      czxid: z.string(),
      mzxid: z.string(),
      aversion: z.int().optional(),
      counter: z.int().optional(),
      aclHash: z.string().optional(),
      isEmpty: z.boolean().optional(),
    })
    .optional(),
});
