import { z } from 'zod';
import { epochMs } from './common';
import { comparedSide, comparisonCounts, comparisonRules, unmatchedRule } from './comparisons';
import { comparisonNameMax } from './limits';

/**
 * GET /saved-comparisons lists the saved comparisons with their last results, and POST saves one. On
 * /saved-comparisons/:id, PUT updates it, POST runs it now, and DELETE removes it. A scheduled comparison alerts while
 * there are differences. It reads with the permissions of the user who saved it last.
 */
const oneLine = z
  .string()
  .trim()
  .min(1)
  .regex(/^[^\p{Cc}\u202a-\u202e\u2066-\u2069]*$/u, { error: 'must be one line of plain text' });
export const savedComparison = comparisonRules.extend({
  name: oneLine.max(comparisonNameMax),
  left: comparedSide,
  right: comparedSide,
  /** A schedule as for backups, such as `daily at 06:00`. Null for manual runs only. */
  when: z.string().min(1).max(200).nullable().default(null),
  timeZone: z.string().min(1).max(100).default('UTC'),
});
export type SavedComparison = z.output<typeof savedComparison>;

export const savedRun = z.object({
  at: epochMs,
  endedAt: epochMs,
  counts: comparisonCounts.nullable(),
  fault: z.string().nullable(),
  /** The side that had no such root. */
  missing: z.enum(['left', 'right']).optional(),
  unmatchedRules: z.array(unmatchedRule).optional(),
});
export type SavedRun = z.infer<typeof savedRun>;

export const savedView = savedComparison.extend({
  id: z.string(),
  last: savedRun.nullable(),
  /** Since when every run has found differences. Null if the last one found none. */
  driftedSince: epochMs.nullable(),
  running: z.boolean(),
  nextAt: epochMs.nullable(),
});
export type SavedView = z.infer<typeof savedView>;
export const savedResponse = z.object({ comparisons: z.array(savedView), timeZone: z.string() });
export type SavedResponse = z.infer<typeof savedResponse>;
