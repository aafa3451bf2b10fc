import { z } from 'zod';
import { epochMs } from './common';

/** GET /metric-changes?range=&from=&to= : the metrics that moved most in a time range, compared with the time before it. */

export const metricChange = z.object({
  /** The mntr key. For an average, it is the key of the sum. */
  key: z.string(),
  /** Null if the console has no plain name for the key. */
  name: z.object({ en: z.string(), zh: z.string() }).nullable(),
  unit: z.enum(['count', 'ms', 'bytes', 'perSecond', 'bytesPerSecond', 'perMinute']),
  /** The members on which the metric moved in this direction. The values are those of the first, where it moved most. */
  members: z.array(z.string()),
  /** The median of the baseline. */
  before: z.number(),
  /** The furthest value in the range that lasted for more than one reading. For rare events, the highest rate. */
  after: z.number(),
  /** The first reading outside the usual values. */
  at: epochMs,
  /** A few points of the baseline and the range, as pairs of time and value. */
  points: z.array(z.tuple([epochMs, z.number()])),
});
export type MetricChange = z.infer<typeof metricChange>;

export const metricChangesResponse = z.object({
  from: epochMs,
  to: epochMs,
  /** The period that the range is compared with, or null with too few readings. Without older data, it overlaps the range. */
  baseline: z.object({ from: epochMs, to: epochMs }).nullable(),
  /** The number of metrics that had values in both periods. */
  compared: z.int(),
  /** False if only the stored metrics were available, and not every mntr key. */
  hasAllKeys: z.boolean(),
  /** The largest change comes first. */
  changes: z.array(metricChange),
});
export type MetricChangesResponse = z.infer<typeof metricChangesResponse>;
