import { z } from 'zod';
import { changePreview, changeRow } from './changes';
import { epochMs, znodePath } from './common';
import { watchLimits } from './watch-modes';

/** GET /saved-watches/differences: how the znodes of a watch differ from what they were when it was last read. */

/**
 * `same`: znodes that changed, and are now as before. `passing`: znodes that were created and deleted again. `back`:
 * applications that registered again with as many instances. `consumers`: Dubbo consumers that joined or left.
 * `metadata`: Dubbo's metadata znodes.
 */
const groupKind = z.enum(['created', 'deleted', 'same', 'passing', 'back', 'consumers', 'metadata']);

export const differencesQuery = z.object({
  watch: znodePath,
  after: z.coerce
    .number()
    .int()
    .min(0)
    .optional()
    .describe('An earlier `seen` of the watch, instead of its present one'),
  q: z.string().max(1_000).optional().describe('A part of a path, or of a value then or now'),
  group: groupKind.optional().describe('Lists the znodes of the group with this kind and `path`'),
  path: znodePath.optional(),
  limit: z.coerce.number().int().min(1).max(watchLimits.differences).default(100),
});
export type DifferencesQuery = z.output<typeof differencesQuery>;

/** The id, time and author are those of the znode's last change. The kind and the preview describe the net change. */
export const znodeDifference = changeRow.extend({
  preview: changePreview.nullable(),
  /** The id of its first change. */
  first: z.int(),
  /** The writes of a znode that existed all the time. */
  writes: z.int(),
  isRecreated: z.boolean(),
  /** Its ACL differs as well as its value. */
  hasOtherAcl: z.boolean(),
});
export type ZnodeDifference = z.infer<typeof znodeDifference>;

/**
 * Most severe first. `lostBrokers`: a Kafka broker left, and one that joined with another id does not replace it.
 * `newRelease`: only parameters such as `revision` or `methods` differ.
 */
export const applicationOutcomes = [
  'fewer',
  'lostServices',
  'lostBrokers',
  'changed',
  'more',
  'newRelease',
  'back',
] as const;

/** The registrations of one application. Each list has at most 50 entries. */
export const applicationDifference = z.object({
  /** The path of the folder, if the system names no application. */
  name: z.string(),
  unit: z.enum(['providers', 'consumers', 'instances', 'brokers']),
  outcome: z.enum(applicationOutcomes),
  at: epochMs,
  /** The number of instances in `folders`. Null if not counted, because it is unchanged or a folder cannot be listed. */
  before: z.int().nullable(),
  after: z.int().nullable(),
  /** The addresses whose registrations changed. `addresses` counts all of them. */
  left: z.array(z.string()),
  joined: z.array(z.string()),
  stayed: z.array(z.string()),
  addresses: z.int(),
  /** If the application lost instances: the last addresses that joined and left again in the meantime. */
  departed: z.array(z.string()),
  /** The Dubbo services that have no provider left at all, or that lost more providers than the application lost instances. */
  lostServices: z.array(z.object({ name: z.string(), before: z.int(), after: z.int(), isLast: z.boolean() })),
  parameters: z.array(
    changePreview.pick({ before: true, after: true, unchanged: true }).extend({
      field: z.string(),
      /** The instances with the new value. */
      instances: z.int(),
      /** The service or broker, if only this one of several has the change. */
      of: z.string().optional(),
    }),
  ),
  /** The parents of its changed znodes. */
  folders: z.array(z.string()),
  folderCount: z.int(),
});
export type ApplicationDifference = z.infer<typeof applicationDifference>;

export const differenceGroup = z.object({ kind: groupKind, path: z.string(), count: z.int() });
export type DifferenceGroup = z.infer<typeof differenceGroup>;

export const differencesResponse = z.object({
  /** Changed values and ACLs come first. */
  znodes: z.array(znodeDifference),
  groups: z.array(differenceGroup),
  /** Losses come first. */
  applications: z.array(applicationDifference),
  /** The lines beyond the limit. */
  more: z.int(),
  /** The newest periods whose changes are unknown. `hasMoreGaps` is set if there are earlier ones. */
  gaps: z.array(changeRow),
  hasMoreGaps: z.boolean(),
  /** Pass it to PUT /saved-watches/seen to mark all this as read. */
  position: z.int(),
  /** False if the answer would have taken too long. The lists are then empty, and the same request continues the work. */
  isComplete: z.boolean(),
  /** Set if earlier changes were not compared: they have left the history, or too many znodes differ. */
  comparedFrom: epochMs.nullable(),
});
export type DifferencesResponse = z.infer<typeof differencesResponse>;
