import { z } from 'zod';
import { epochMs, hexId, znodePath } from './common';

/**
 * What other systems keep in ZooKeeper, and what their state means (docs/lenses.md). Texts are in the language of the request.
 *
 * GET /lenses lists all systems. GET /lenses/report has the tables of one. GET /lenses/names gives readable names for ids in the tree, and
 * GET /lenses/warnings what to know before a znode is changed or deleted.
 */

export const lensTone = z.enum(['note', 'warn', 'danger']);

const suggestedCommand = z.object({
  /** The system's own command that helps; null where it has none. */
  command: z.string().nullable(),
  /** Which data the command can destroy. Show it before the command. Null if it can destroy none. */
  dataLoss: z.string().nullable(),
});
export type SuggestedCommand = z.infer<typeof suggestedCommand>;

const finding = z.object({
  tone: lensTone,
  text: z.string(),
  /** Null where nobody knows. */
  since: epochMs.nullable(),
  ...suggestedCommand.shape,
});
const fact = z.object({
  name: z.string(),
  label: z.string(),
  value: z.string(),
  /** Since when it has this value, where a znode shows that. */
  since: epochMs.optional(),
});

export const lensesResponse = z.object({
  lenses: z.array(
    z.object({
      /** In small letters: `clickhouse`. */
      system: z.string(),
      root: z.string(),
      facts: z.array(fact),
      /** The worst first. */
      findings: z.array(finding),
    }),
  ),
});
export type LensesResponse = z.infer<typeof lensesResponse>;
export type LensView = LensesResponse['lenses'][number];

/** Without a system, the first one at that root. */
export const lensQuery = z.object({ system: z.string().optional(), path: znodePath });

const cell = z.object({
  text: z.string(),
  path: z.string().optional(),
  session: hexId.optional(),
  at: epochMs.optional(),
  tone: z.enum(['note', 'warn', 'danger', 'good']).optional(),
});
export const lensReport = z.object({
  system: z.string(),
  /** As its makers write it. */
  name: z.string(),
  root: z.string(),
  title: z.string(),
  readAt: epochMs,
  facts: z.array(z.object({ ...fact.shape, path: z.string().nullable() })),
  findings: z.array(z.object({ ...finding.shape, path: z.string() })),
  tables: z.array(
    z.object({
      name: z.string(),
      label: z.string(),
      columns: z.array(z.string()),
      rows: z.array(z.array(cell)),
      total: z.int(),
    }),
  ),
});
export type LensReport = z.infer<typeof lensReport>;
export type LensCell = z.infer<typeof cell>;

/** By path. */
export const lensNames = z.object({ names: z.record(z.string(), z.string()) });
export type LensNames = z.infer<typeof lensNames>;

export const lensWarningsQuery = z.object({ path: znodePath });
export const lensWarnings = z.object({
  warnings: z.array(
    z.object({
      system: z.string(),
      name: z.string(),
      tone: lensTone,
      text: z.string(),
      ...suggestedCommand.shape,
    }),
  ),
});
export type LensWarnings = z.infer<typeof lensWarnings>;
