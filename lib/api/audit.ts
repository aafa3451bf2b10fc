import { z } from 'zod';
import { copyEndpoints } from './changes';

/** The audit log is JSON Lines, oldest first. */

export const auditLinesMax = 10_000;

/** A list has this many of the znodes that a job wrote. A download has all. */
export const listedZnodesMax = 20;

/** Set to `true` on a reply that leaves out entries because of its `limit`. */
export const moreHeader = 'x-zoodeck-more';

/** `partial` is a job that made `details.items` of `details.planned` changes. */
export const auditResults = ['done', 'partial', 'started', 'refused', 'failed', 'unknown'] as const;

const timestamp = z
  .string()
  .max(40)
  .transform((text, context) => {
    const at = /^\d+$/.test(text) ? Number(text) : Date.parse(text);
    if (Number.isFinite(at)) return at;
    const message = 'must be epoch milliseconds, or a time such as 2026-01-31T08:00:00Z';
    context.addIssue({ code: 'custom', message, input: text });
    return z.NEVER;
  });
const filterText = z.string().min(1).max(1_000);

/**
 * GET /api/audit: the newest lines, or the lines that follow `after`. To tail the log, pass the `id` of the last line.
 * `format=json` returns one object. `limit=all` downloads all retained lines.
 */
export const auditQuery = z.object({
  from: timestamp.optional(),
  to: timestamp.optional(),
  /** `user:ann`, `token:deploy`, a name alone, or an address. */
  who: filterText.optional(),
  act: filterText.optional(),
  cluster: filterText.optional(),
  /** Includes the descendants. Like `text`, it also finds a job by the znodes that it wrote. */
  path: filterText.optional(),
  result: z.enum(auditResults).optional().describe('`failed` also lists the entries with `partial`.'),
  text: filterText.optional(),
  after: filterText.optional(),
  before: filterText.optional(),
  limit: z
    .literal('all')
    .or(z.coerce.number().int().min(1).max(auditLinesMax))
    .default(1_000)
    .describe('With `format=csv`, the default is `all`.'),
  format: z.enum(['jsonl', 'json', 'csv']).default('jsonl'),
});
export type AuditQuery = z.output<typeof auditQuery>;

export const auditLine = z.object({
  /** ISO 8601, in UTC. */
  at: z.string(),
  who: z.string().nullable(),
  from: z.string().nullable(),
  act: z.string(),
  cluster: z.string().nullable(),
  path: z.string().nullable(),
  reason: z.string().nullable(),
  result: z.enum(auditResults),
  details: z.record(z.string(), z.unknown()).nullable(),
  id: z.string(),
});

/** `copy` has the endpoints of a copy or move, if the history still has them and the caller may see both. */
const pageLine = auditLine.extend({ copy: copyEndpoints.optional() });
export type AuditLineView = z.infer<typeof pageLine>;

/** The response for `format=json`. */
export const auditPage = z.object({
  lines: z.array(pageLine),
  more: z.boolean().describe('Further entries match.'),
});
export type AuditPage = z.infer<typeof auditPage>;
