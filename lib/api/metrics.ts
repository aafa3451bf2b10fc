import { z } from 'zod';
import { epochMs } from './common';
import { ApiError } from './errors';
import { seriesNames } from '@/lib/api/measures';

/**
 * GET /metrics?range=5m&to= : the console's samples, at most `pointsMax` per series. If the range starts before them
 * and a Prometheus server is configured, the data comes from there. With `key`, it also returns any mntr key.
 */
export const metricRanges = {
  '5m': 300_000,
  '15m': 900_000,
  '1h': 3_600_000,
  '6h': 21_600_000,
  '24h': 86_400_000,
  '7d': 604_800_000,
  '30d': 2_592_000_000,
} as const;
export type MetricRange = keyof typeof metricRanges;
export const pointsMax = 600;

export const metricsQuery = z.object({
  range: z.enum(Object.keys(metricRanges) as [MetricRange, ...MetricRange[]]).default('15m'),
  /** End of the range, epoch ms; now when absent. */
  to: z.coerce.number().int().positive().optional(),
  from: z.coerce
    .number()
    .int()
    .positive()
    .optional()
    .describe('The start of the range in epoch ms, at most 30 days before its end. Replaces `range`.'),
});

/** Returns the times that a query asks for. */
export function windowOf(query: z.output<typeof metricsQuery>, now: number): { from: number; to: number } {
  const { to = now, from = to - metricRanges[query.range] } = query;
  if (from < to && to - from <= metricRanges['30d']) return { from, to };
  throw new ApiError('BAD_REQUEST', 'The query is not valid: from must be before to, by at most 30 days.');
}

const flag = z.enum(['true', 'false']).optional();
const isSeriesList = (text: string) =>
  text === '' || text.split(',').every((name) => (seriesNames as readonly string[]).includes(name));

export const chartsQuery = metricsQuery.extend({
  fit: flag.describe('Starts the range at the first sample if that is later, which gives finer points.'),
  series: z
    .string()
    .max(1_000)
    .refine(isSeriesList, { error: 'must be names of series, separated by commas' })
    .optional()
    .describe('The series to return, separated by commas. All if absent, and none if empty.'),
  sparse: flag.describe(
    'Omits percentiles that are based on too few requests, and series for which nothing is stored.',
  ),
  early: flag.describe(
    'Adds the samples that a new cluster gets each second of its first minute, and asks for more of them.',
  ),
  key: z.string().min(1).max(400).optional().describe('Any mntr key, such as `zk_proposal_count`.'),
  keys: flag.describe('Lists the numeric mntr keys that the members report.'),
});
export type ChartsQuery = z.output<typeof chartsQuery>;

/** A counter only increases until the member restarts or its statistics are reset. */
const keyKind = z.enum(['counter', 'gauge', 'unknown']);
export type KeyKind = z.infer<typeof keyKind>;
const values = z.array(z.number().nullable());

const folderState = z
  .enum(['separate', 'shared', 'notAllowed', 'notReported', 'keeper', 'unknownVersion'])
  .describe(
    'With `shared`, `dataDirSize` and `dataLogSize` count the same folder. Later values say why both are absent.',
  );
export type FolderState = z.infer<typeof folderState>;

export const metricsResponse = z.object({
  from: epochMs,
  to: epochMs,
  stepMs: z.number(),
  /** Times of the points, shared by all series. */
  times: z.array(epochMs),
  hasEarlySamples: z
    .boolean()
    .optional()
    .describe(
      'Only with `early`: `times` are not evenly spaced. Rates and means still cover up to `stepMs`.',
    ),
  isSamplingEarly: z
    .boolean()
    .optional()
    .describe('Only with `early`: another sample is due within a second.'),
  members: z.array(
    z.object({
      name: z.string(),
      /** One value per entry of `times`. Null is drawn as a gap. */
      series: z.partialRecord(z.enum(seriesNames), values),
    }),
  ),
  /** Member events in the range, drawn as vertical marks. */
  marks: z.array(
    z.object({ at: epochMs, kind: z.string(), member: z.string().nullable(), text: z.string() }),
  ),
  leaders: z
    .array(z.object({ member: z.string(), from: epochMs, to: epochMs.nullable() }))
    .optional()
    .describe(
      'The leaders in the range, newest first. The current one has no end. Absent if `series` is given.',
    ),
  /** The time of the oldest sample, or null before the first. */
  oldest: epochMs.nullable(),
  /** The disk budget, and not the retention, decides how far back the samples reach. */
  isLimitedByBudget: z.boolean().optional(),
  sampleEveryMs: z.number(),
  source: z.enum(['console', 'prometheus']),
  sourceFault: z.string().nullable(),
  /** Warnings from the Prometheus server, such as that the result is partial. */
  sourceNotes: z.array(z.string()).default([]),
  /** Whether a Prometheus server is configured, so that ranges beyond the console's samples have data. */
  longHistory: z.boolean(),
  sharedAddresses: z
    .array(z.string())
    .optional()
    .describe('The addresses that now lead to several members. Their only rate is `writesPerSecond`.'),
  /** By member, as of its last reply to `conf`. */
  folders: z.record(z.string(), folderState).optional(),
  /** Keys that name top-level znodes need the permission to read the whole tree. */
  keys: z.array(z.object({ name: z.string(), kind: keyKind })).optional(),
  key: z
    .object({
      name: z.string(),
      kind: keyKind,
      /** The time of its oldest value, or null if there is none. */
      since: epochMs.nullable(),
      isStored: z
        .boolean()
        .optional()
        .describe(
          'A requested key is stored for 7 days if there is room. Otherwise memory has up to 6 hours.',
        ),
      /** Not evenly spaced. */
      times: z.array(epochMs),
      /** `rates` has the increase per second since the previous time. */
      members: z.array(z.object({ name: z.string(), values, rates: values })),
    })
    .optional(),
});
export type MetricsResponse = z.infer<typeof metricsResponse>;
