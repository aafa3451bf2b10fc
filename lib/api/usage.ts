import { z } from 'zod';
import { epochMs, hexId, partError, znodePath } from './common';
import { workSpeed } from './speed';
import { treeOrigin } from './tree-origin';

/** GET /usage returns what the latest measurement knows about a subtree. It reads no znodes: POST /sizes does that. */

export const usageQuery = z.object({
  path: znodePath.default('/'),
  idleDays: z.coerce
    .number()
    .int()
    .min(1)
    .max(1_000)
    .default(90)
    .describe('A subtree is idle after this many days without a change'),
});
export type UsageQuery = z.infer<typeof usageQuery>;

const size = z.object({ znodes: z.int(), bytes: z.int(), ephemerals: z.int() });
export type UsageSize = z.infer<typeof size>;
export type UsageMeasure = keyof UsageSize;

const growth = size.nullable().describe('Null if the earlier summary does not know the subtree');

const subtree = size.extend({
  name: z.string(),
  children: z.int(),
  unreadable: z.int().describe('Znodes whose children the console could not list'),
  modifiedAt: epochMs.describe('The newest mtime in the subtree, or 0'),
  growth: z.object({ day: growth, week: growth }),
});
export type UsageSubtree = z.infer<typeof subtree>;

const ranking = <Item extends z.ZodType>(item: Item) =>
  z.object({
    items: z.array(item).describe('Largest first'),
    floor: z.int().describe('Omitted items are at most this large. 0 if none are omitted'),
  });

const usageResult = treeOrigin.extend({
  at: epochMs,
  isComplete: z.boolean().describe('False while the measurement runs, or if it ended early'),
  isStored: z.boolean().describe('Whether the figures are from a stored summary'),
  isDetailed: z.boolean().describe('False if a measurement of this path would show more'),
  isStale: z.boolean().describe('Whether it is much older than a measurement takes'),
  total: subtree.extend({ valueBytes: z.int().describe('The size of the value at the path itself') }),
  children: z.array(subtree).describe('The largest children'),
  rest: size.extend({ children: z.int() }).nullable().describe('The children that are not listed'),
  descendants: z
    .array(size.extend({ parent: z.int(), name: z.string(), children: z.int() }))
    .describe('The largest deeper subtrees. `parent` is an index into `children` followed by this list'),
  growthSince: z
    .object({ day: epochMs.nullable(), week: epochMs.nullable() })
    .describe('The times of the summaries that growth is measured against'),
  values: ranking(z.object({ path: z.string(), bytes: z.int(), modifiedAt: epochMs })),
  parents: ranking(
    z.object({
      path: z.string(),
      children: z.int(),
      listBytes: z.int().describe('The size of the reply that lists the children'),
      isListExact: z.boolean().describe('False if `listBytes` is a lower bound'),
    }),
  ),
  idle: z
    .array(size.extend({ path: z.string(), since: epochMs }))
    .describe('The largest subtrees in which nothing was created, written or deleted for `idleDays`'),
});
export type UsageResult = z.infer<typeof usageResult>;

export const usageView = z.object({
  path: z.string(),
  result: usageResult.nullable().describe('Null if no measurement knows the path'),
  run: z
    .object({
      id: z.string().describe('The id for /sizes'),
      path: z.string(),
      state: z.enum(['running', 'stopped', 'failed']),
      read: z.int(),
      expected: z.int().nullable(),
      speed: workSpeed,
      error: partError.nullable(),
    })
    .nullable()
    .describe('A newer measurement that is not complete'),
  cost: z
    .object({
      source: treeOrigin.shape.source,
      znodes: z.int().nullable().describe('An estimate'),
      limit: z.int().nullable().describe('The `limit` for measuring without asking. Null if it is too large'),
    })
    .describe('What a new measurement would read'),
  listBytesMax: z.int().describe('jute.maxbuffer, as far as the console knows it'),
  snapshotAt: epochMs.nullable().describe('The time that a snapshot reflects. Null for a live cluster'),
});
export type UsageView = z.infer<typeof usageView>;

export const writesQuery = z.object({
  path: znodePath.default('/'),
  range: z.enum(['hour', 'day']).default('hour'),
});
export type WritesQuery = z.infer<typeof writesQuery>;

export const writesView = z.object({
  from: epochMs.nullable().describe('Since when writes were counted. Null without a recorded history'),
  isIncomplete: z.boolean().describe('Whether the recorder may have missed writes since then'),
  paths: z.array(
    z.object({
      path: z.string(),
      writes: z.int().describe('Changes of its value or ACL'),
      creates: z.int().describe('Children created'),
      deletes: z.int().describe('Children deleted'),
      writers: z
        .array(z.object({ session: hexId, address: z.string().nullable(), user: z.string().nullable() }))
        .describe('Some of the sessions, the busiest first. Empty without the `clients` permission'),
      hasMoreWriters: z.boolean(),
    }),
  ),
});
export type WritesView = z.infer<typeof writesView>;
