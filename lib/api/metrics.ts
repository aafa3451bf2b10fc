import { z } from 'zod';
import { epochMs } from './common';
import { seriesNames } from '@/lib/api/measures';

/**
 * GET /metrics?range=5m&to= : the console's samples, at most `pointsMax` per series. If the range starts before them
 * and a Prometheus server is configured, the data comes from there.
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
});

export const metricsResponse = z.object({
  from: epochMs,
  to: epochMs,
  stepMs: z.number(),
  /** Times of the points, shared by all series. */
  times: z.array(epochMs),
  members: z.array(
    z.object({
      name: z.string(),
      /** One value per entry of `times`. Null is drawn as a gap. */
      series: z.partialRecord(z.enum(seriesNames), z.array(z.number().nullable())),
    }),
  ),
  /** Member events in the range, drawn as vertical marks. */
  marks: z.array(
    z.object({ at: epochMs, kind: z.string(), member: z.string().nullable(), text: z.string() }),
  ),
  /** The time of the oldest sample, or null before the first. */
  oldest: epochMs.nullable(),
  sampleEveryMs: z.number(),
  source: z.enum(['console', 'prometheus']),
  sourceFault: z.string().nullable(),
  /** Warnings from the Prometheus server, such as that the result is partial. */
  sourceNotes: z.array(z.string()).default([]),
  /** Whether a Prometheus server is configured, so that ranges beyond the console's samples have data. */
  longHistory: z.boolean(),
});
export type MetricsResponse = z.infer<typeof metricsResponse>;
