import { z } from 'zod';
import { epochMs, partError, znodePath } from './common';
import { workSpeed } from './speed';
import { treeOrigin } from './tree-origin';

/**
 * POST /sizes starts to measure a subtree, GET /sizes/:id returns the progress, and DELETE stops it. It reads the Stat
 * of every znode below the path, from the recorder's copy or from the members.
 */
export const sizesRequest = z.object({
  path: znodePath,
  limit: z
    .int()
    .min(1)
    .optional()
    .describe('Stops if the members would have to return more than about this many znodes'),
});
export type SizesRequest = z.infer<typeof sizesRequest>;

export const subtreeSize = z.object({
  /** Includes the root. `bytes` counts the values. */
  znodes: z.int(),
  bytes: z.int(),
  /** Created in the last 24 hours. */
  newZnodes: z.int(),
  newBytes: z.int(),
});
export type SubtreeSize = z.infer<typeof subtreeSize>;

export const sizesView = z.object({
  id: z.string(),
  path: z.string(),
  state: z.enum(['running', 'done', 'stopped', 'failed']),
  startedAt: epochMs,
  /** The total number of znodes, or null if it is unknown. */
  expected: z.int().nullable(),
  speed: workSpeed,
  /** Znodes whose children the console may not read. */
  unreadable: z.int(),
  total: subtreeSize,
  children: z
    .record(z.string(), subtreeSize)
    .describe('By name. Only the largest while it runs, or if there are more than 200,000'),
  rest: subtreeSize
    .extend({ children: z.int() })
    .nullable()
    .describe('The number and the total size of the children that were read but are not listed'),
  ...treeOrigin.shape,
  error: partError.nullable(),
});
export type SizesView = z.infer<typeof sizesView>;
