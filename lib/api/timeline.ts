import { z } from 'zod';
import { episodeView } from './availability';
import { copyEndpoints, changeRow } from './changes';
import { epochMs, hexId } from './common';
import { faultCode } from './fault-code';
import { noteLengthMax } from './limits';
import { metricsQuery } from './metrics';
import { leaderTerm } from './overview';
import { moreProblems, problem } from './problems';
import { restartView } from './restarts';

/**
 * GET /timeline?range=&to= : a cluster's events in a time range, newest first. POST /notes adds an operator's note. On
 * /notes/:id, PUT edits it, DELETE removes it, and POST restores it.
 */
export const timelineQuery = metricsQuery;

export const note = z.object({
  id: z.int(),
  at: epochMs,
  text: z.string(),
  /** The author, if known. */
  name: z.string().nullable(),
  address: z.string().nullable(),
  /** The time of the last edit, or null if there was none. */
  changedAt: epochMs.nullable(),
});
export type Note = z.infer<typeof note>;

/** Rejects bidirectional overrides and control characters (except LF and tab), which would garble nearby text. */
const plain = /^(?:[^\p{Cc}\u202a-\u202e\u2066-\u2069]|[\n\t])*$/u;

export const noteInput = z.strictObject({
  at: z.int().positive(),
  text: z
    .string()
    .trim()
    .min(1)
    .max(noteLengthMax)
    .regex(plain, { error: 'must have no control characters' }),
});
export type NoteInput = z.infer<typeof noteInput>;
export const noteReply = z.object({ note });

const when = {
  at: epochMs,
  /** Null for an instantaneous or ongoing event. See also `isEndUnknown`. */
  until: epochMs.nullable(),
  /** Whether the event is ongoing. */
  lasts: z.boolean(),
  /** The console did not observe its end. `until` is then null, or the last time at which it was observed. */
  isEndUnknown: z.boolean().optional(),
  /** The id of the rolling restart that caused the event. Pages list such events below that restart. */
  partOf: z.string().optional(),
};

export const timelineEntry = z.discriminatedUnion('kind', [
  z.object({ ...when, kind: z.literal('leader'), term: leaderTerm, before: z.string().nullable() }),
  /** An election behind an address of several members. It shows only as a higher epoch, so its leader is unknown. */
  z.object({ ...when, kind: z.literal('election'), epoch: z.int() }),
  z.object({
    ...when,
    kind: z.literal('member'),
    /** The last three apply to the whole cluster. */
    what: z.enum(['away', 'back', 'restarted', 'role', 'setBack', 'lossAcknowledged', 'lossReopened']),
    member: z.string().nullable(),
    role: z.string().nullable(),
  }),
  z.object({ ...when, kind: z.literal('problem'), problem, more: moreProblems }),
  z.object({
    ...when,
    kind: z.literal('change'),
    change: changeRow
      .pick({
        id: true,
        kind: true,
        path: true,
        outcome: true,
        name: true,
        address: true,
        reason: true,
        items: true,
        undoes: true,
        undoneBy: true,
        restoredTo: true,
      })
      .extend({
        copy: copyEndpoints.extend({ cluster: z.string().describe('The destination.') }).optional(),
      }),
  }),
  z.object({
    ...when,
    kind: z.literal('restart'),
    /** `done` of `total` members were restarted. `by` needs the `members` permission. */
    restart: restartView.pick({ id: true, state: true, by: true }).extend({ done: z.int(), total: z.int() }),
  }),
  /** Another client deleted a subtree. Only a recorder reports it. */
  z.object({
    ...when,
    kind: z.literal('deletion'),
    deletion: z.object({
      /** The change that deleted the root. */
      id: z.int(),
      path: z.string(),
      count: z.int(),
      undoneBy: z.int().nullable(),
      /** Null if unknown, or without the `clients` permission. */
      session: hexId.nullable(),
      client: z.string().nullable(),
      user: z.string().nullable(),
    }),
  }),
  z.object({ ...when, kind: z.literal('backup'), name: z.string(), fault: z.string() }),
  /** The console had no session. */
  z.object({
    ...when,
    kind: z.literal('console'),
    fault: z.string().nullable(),
    faultCode: faultCode.optional(),
  }),
  z.object({ ...when, kind: z.literal('note'), note }),
]);
export type TimelineEntry = z.infer<typeof timelineEntry>;
export type TimelineKind = TimelineEntry['kind'];

export const timelineResponse = z.object({
  from: epochMs,
  to: epochMs,
  entries: z.array(timelineEntry),
  /** The kinds whose older entries were truncated. */
  cut: z.array(z.string()),
  gaps: z
    .array(episodeView)
    .optional()
    .describe('The times of the last seven days in which no member was seen to serve, oldest first.'),
});
export type TimelineResponse = z.infer<typeof timelineResponse>;
