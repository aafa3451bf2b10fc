import { z } from 'zod';
import { epochMs, partError, znodePath } from './common';

/**
 * POST /sizes starts to measure a subtree, GET /sizes/:id returns the progress, and DELETE stops it. It reads the Stat
 * of every znode below the path, within the cluster's shared rate limit.
 */
export const sizesRequest = z.object({ path: znodePath });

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
  /** The total number of znodes, or null if the members cannot count them. */
  expected: z.int().nullable(),
  /** Znodes whose children the console may not read. */
  unreadable: z.int(),
  total: subtreeSize,
  /** Keyed by child name. Empty until everything is read. */
  children: z.record(z.string(), subtreeSize),
  error: partError.nullable(),
});
export type SizesView = z.infer<typeof sizesView>;
