import { z } from 'zod';
import { clusterSource, sessionState } from './clusters';
import { epochMs } from './common';
import { problem } from './problems';

/** GET /api/console: the console's own status and the load that it causes. */

/** Why the console sends a request to a member. Pings and the handshake are not counted. */
export const purposes = [
  'browse',
  'edit',
  'live',
  'probe',
  'job',
  'search',
  'holds',
  'applications',
  'checks',
  'command',
] as const;
export const purpose = z.enum(purposes);
export type Purpose = z.infer<typeof purpose>;

const requestCost = z.object({
  purpose,
  /** Since the console started. */
  total: z.int(),
  /** Over the last minute. */
  perSecond: z.number(),
});

export const clusterCost = z.object({
  id: z.string(),
  label: z.string(),
  source: clusterSource.optional(),
  session: sessionState,
  sessions: z.int(),
  /** The sessions of the latency probe, which `sessions` leaves out. */
  probeSessions: z.int(),
  watches: z.int(),
  /** Connected browsers. `streams` includes the streams that are retained for browsers that may reconnect. */
  browsers: z.int(),
  streams: z.int(),
  members: z.int(),
  /** The jump hosts, proxies and open SSH channels. Null for a direct connection. */
  tunnel: z.object({ hops: z.array(z.string()), channels: z.int(), works: z.boolean() }).nullable(),
  requests: z.array(requestCost),
  /** The average probe time of all members since the console started, or null before the first probe. */
  probeMs: z.number().nullable(),
  /** When members were last sampled; null before the first round. */
  sampledAt: epochMs.nullable(),
});

const database = z.object({
  name: z.enum(['metrics', 'changes']),
  /** Includes the write-ahead log. */
  bytes: z.int(),
  /** False if the file could not be opened, so that the data is only in memory. */
  kept: z.boolean(),
});

export const backgroundTask = z.object({
  name: z.string(),
  /** One failure does not make a task `failing`. It is `hanging` if a run takes far too long. */
  state: z.enum(['ok', 'failing', 'hanging']),
  /** Null if it has not succeeded since the console started. */
  lastSuccessAt: epochMs.nullable(),
  /** Failed runs since the console started. */
  failures: z.int(),
});
export type BackgroundTask = z.infer<typeof backgroundTask>;

export const consoleQuery = z.object({
  cluster: z.string().optional().describe('Reports this cluster first, and at most nine others'),
});

export const consoleResponse = z.object({
  version: z.string(),
  commit: z
    .object({ id: z.string(), isModified: z.boolean() })
    .nullable()
    .describe('The git commit of the build, or null if it is unknown'),
  node: z.string(),
  startedAt: epochMs,
  clusters: z.array(clusterCost),
  /** True if `cluster` was given and there are more clusters than these. */
  omitsClusters: z.boolean().optional(),
  /** The console's own problems. Present if `cluster` was given. */
  problems: z.array(problem).optional(),
  process: z.object({
    residentBytes: z.int(),
    heapBytes: z.int(),
    /** The share of one core since the previous request, measured over at least a few seconds. */
    cpu: z.number(),
    /** The 99th percentile of the event loop's delay in the last minute or two. */
    eventLoopP99Ms: z.number(),
    /** The longest time that the event loop was blocked in the last ten minutes. */
    eventLoopLongestMs: z.number(),
    /** Null if the operating system does not report it. */
    openFiles: z.int().nullable(),
  }),
  databases: z.array(database),
  tasks: z.array(backgroundTask),
  limits: z.object({
    watches: z.int(),
    streams: z.int(),
    liveReadsPerSecond: z.int(),
    jobReadsPerSecond: z.int(),
    jobWritesPerSecond: z.int(),
    requestsUnderWay: z.int(),
    probeEveryMs: z.int(),
    sampleEveryMs: z.int(),
    readingEveryMs: z.int(),
  }),
  retention: z.object({
    samplesMs: z.int(),
    minutesMs: z.int(),
    /** For five-minute rows, which are aggregated from one-minute rows. */
    coarseMs: z.int(),
    eventsMs: z.int(),
    termsMs: z.int(),
    journalBytes: z.int(),
  }),
});
export type ConsoleResponse = z.infer<typeof consoleResponse>;
