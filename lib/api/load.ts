import { z } from 'zod';
import { epochMs } from './common';

/** GET /load?range=&from=&to= : the clients and the paths with the most requests in a time range, on all members. */

export const loadGapReason = z
  .enum([
    'refused',
    'keeperRefused',
    'unanswered',
    'truncated',
    'tooMany',
    'release',
    'keeper',
    'reset',
    'chroot',
    'shared',
  ])
  .describe(
    '`tooMany`: the lists of connections would exceed 1 MB. `release`: older than ZooKeeper 3.6. `keeper`: ClickHouse ' +
      'Keeper. `reset`: the counters started again. `chroot`: the chroot is below a top-level znode. ' +
      '`shared`: the address leads to several members.',
  );
export type LoadGapReason = z.infer<typeof loadGapReason>;

const gap = z
  .object({
    reason: loadGapReason,
    members: z.array(z.string()),
    enableWith: z.string().nullable().describe('The line of configuration that would close the gap.'),
  })
  .describe('Members whose figures are missing for some or all of the period.');
export type LoadGap = z.infer<typeof gap>;

const period = z
  .object({ from: epochMs, to: epochMs, knownMs: z.number().describe('The part that has figures.') })
  .nullable()
  .describe('The time for which the rates hold. It can be wider than the range. Null if nothing is known.');
export type LoadSpan = NonNullable<z.infer<typeof period>>;

const rate = z.object({ perSecond: z.number(), share: z.number().describe('From 0 to 1.') });
export type LoadRate = z.infer<typeof rate>;

const clients = z.object({
  period,
  top: z.array(
    rate.extend({
      address: z.string(),
      session: z
        .object({ id: z.string(), perSecond: z.number() })
        .describe('Its busiest session. With more than three sessions, the rate can be too low.'),
    }),
  ),
  others: rate.nullable().describe('Clients that are not in `top`. Null if `isFiltered`.'),
  unattributed: rate
    .nullable()
    .describe('Requests that the members counted, but that no listed connection explains.'),
  consolePerSecond: z.number().describe('The requests of this console. No other figure includes them.'),
  isFiltered: z.boolean().describe('The caller may see only some sessions. A row counts only those.'),
  gaps: z.array(gap),
});

const paths = z.object({
  period,
  top: z.array(rate.extend({ path: z.string(), readsPerSecond: z.number(), writesPerSecond: z.number() })),
  others: rate.nullable(),
  isFiltered: z.boolean().describe('The caller may read only some paths. Shares are among those.'),
  gaps: z.array(gap),
});

const writes = z.object({
  period,
  top: z.array(
    rate.extend({
      path: z.string(),
      isChildren: z.boolean().describe('Counts the creations and deletions of its children.'),
    }),
  ),
  others: rate,
  isPartial: z.boolean().describe('The recorder had a gap or used watches, so it may have missed writes.'),
});

export const loadResponse = z.object({
  from: epochMs,
  to: epochMs,
  isPending: z.boolean().describe('The end of the range will be summarized after the next sample.'),
  clients: clients.nullable().describe('Null without the `clients` permission.'),
  paths: paths.describe('Top-level znodes with their descendants. Reads include those of this console.'),
  writes: writes.describe('Writes of other clients to znodes that the caller may read, from the recorder.'),
});
export type LoadResponse = z.infer<typeof loadResponse>;
export type ClientLoad = z.infer<typeof clients>;
export type PathLoad = z.infer<typeof paths>;
export type WriteLoad = z.infer<typeof writes>;
