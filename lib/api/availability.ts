import { z } from 'zod';
import { epochMs } from './common';

/** What a cluster's clients have experienced. docs/operate/diagnosis.md defines the figure. */

export const episodeKinds = [
  /** Requests waited for 3 seconds or more. */
  'stall',
  /** The console's probes got no answer. */
  'unanswered',
  'noLeader',
  /** No member served, and some refused connections. */
  'noAnswer',
  /** Nearly all clients were gone, and their attempts to connect failed. */
  'lockedOut',
  'vanished',
  'reconnects',
  'expired',
  'slowWrites',
  'slowReads',
] as const;

const span = z.object({ from: epochMs, to: epochMs });
export type Span = Readonly<z.infer<typeof span>>;

export const availabilityFigure = z.object({
  ratio: z
    .number()
    .nullable()
    .describe(
      'The share of the observed time of the last seven days without an outage. Null if none was observed.',
    ),
  observedMs: z.number(),
  downMs: z.number(),
});
export type AvailabilityFigure = z.infer<typeof availabilityFigure>;

const episodeView = span.extend({
  kind: z.enum(episodeKinds),
  member: z.string().nullable().describe('Null if it concerns the whole cluster.'),
  isOutage: z.boolean().describe('Its observed part counts as downtime.'),
});
export type EpisodeView = z.infer<typeof episodeView>;

export const availabilityView = availabilityFigure.extend({
  lastHour: span.extend({
    observed: z.array(span).describe('Oldest first. The state at other times is unknown.'),
    episodes: z.array(episodeView).describe('Oldest first. They may overlap, and may begin before the hour.'),
  }),
});
export type AvailabilityView = z.infer<typeof availabilityView>;
