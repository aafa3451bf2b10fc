import { z } from 'zod';
import { sessionView } from './clusters';
import { epochMs, hexId, statView, znodePath } from './common';
import { watchesPerStreamMax } from './limits';
import { childSummary } from './znodes';

/**
 * Live notifications over server-sent events.
 *
 * GET /events opens a stream, and its first event, `hello`, has the stream's id. PUT /events/:stream replaces its list
 * of watches. Streams share one upstream watch per path and mode. A stream that reconnects with Last-Event-ID (or the
 * query parameter `lastEventId`) gets the missed events, or a `dropped` event if some were not retained. The cookie
 * `zoodeck_browser` lets the console count a browser's open streams (lib/services/tree/live/held-streams.ts).
 *
 * The events are hello, session, watches, znode, dropped, overview and watched. Each `data` is one JSON object. `watches` has
 * the shape of the PUT response. It is sent when the upstream watches change without a request: the cluster
 * reconnected, or its member no longer supports such watches. A `heartbeat` is sent every 15 seconds.
 */
export const watchMode = z.enum(['node', 'subtree']);
export type WatchMode = z.infer<typeof watchMode>;
export const watchTarget = z.object({ path: znodePath, mode: watchMode });
export type WatchTarget = z.infer<typeof watchTarget>;
export const watchesRequest = z.object({
  watches: z.array(watchTarget).max(watchesPerStreamMax),
  statsOf: z
    .array(znodePath)
    .max(watchesPerStreamMax)
    .optional()
    .describe('Returns the Stats of these znodes, read after the watches are set'),
});

/** Whether each watch is active upstream, or why not (unsupported mode, limit reached, no permission). */
export const watchesResponse = z.object({
  watches: z.array(
    z.object({ path: z.string(), mode: watchMode, active: z.boolean(), reason: z.string().nullable() }),
  ),
});
export type WatchesResponse = z.infer<typeof watchesResponse>;

/**
 * `stats` are read after the watches are set.
 * They show whether an earlier read is stale, and every later change has an event.
 */
export const setWatchesResponse = watchesResponse.extend({
  stats: z.array(childSummary.extend({ path: z.string() })).optional(),
});
export type SetWatchesResponse = z.infer<typeof setWatchesResponse>;

export const helloEvent = z.object({
  stream: z.string(),
  resumed: z.boolean(),
  session: sessionView,
  /** The browser has too many open streams, so this response ends after the pending events and the browser polls. */
  brief: z.boolean(),
});
export type HelloEvent = z.infer<typeof helloEvent>;

export const znodeEventKind = z.enum(['created', 'deleted', 'dataChanged', 'childrenChanged', 'aclChanged']);
export type ZnodeEventKind = z.infer<typeof znodeEventKind>;
export const znodeEvent = z.object({
  kind: znodeEventKind,
  path: z.string(),
  at: epochMs,
  /** From the server (3.9+) or from the Stat read after the event. Null if neither has it. */
  zxid: hexId.nullable(),
  /** The node's Stat read after the event; null when deleted, unreadable or not read. */
  stat: statView.nullable(),
  /** The number of events for this path that were merged into this one because they arrived too fast. */
  folded: z.int(),
  /** This console made all of these changes, so they are in its journal. */
  own: z.boolean(),
});
export type ZnodeEvent = z.infer<typeof znodeEvent>;

export const droppedEvent = z.object({
  count: z.int().nullable(),
  reason: z.enum(['resume', 'slow', 'session', 'rate']),
});
export type DroppedEvent = z.infer<typeof droppedEvent>;

/** The members were probed again, so pages should refetch the overview. */
export const overviewEvent = z.object({ at: epochMs });
export type OverviewEvent = z.infer<typeof overviewEvent>;

/** One of the user's saved watches has a new change or a new state, so pages should refetch them. */
export const watchedEvent = z.object({ at: epochMs });
export type WatchedEvent = z.infer<typeof watchedEvent>;

export const eventsQuery = z.object({
  lastEventId: z.string().optional().describe('Resumes after this event, like the Last-Event-ID header'),
});
