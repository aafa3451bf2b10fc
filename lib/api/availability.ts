import { z } from 'zod';
import { epochMs } from './common';

/** What a cluster's clients have experienced. docs/operate/diagnosis.md defines the figure. */

export const episodeKinds = [
  /** Requests waited for 3 seconds or more. */
  'stall',
  /** The console's probes got no answer. Without a member: from none of them. */
  'unanswered',
  'noLeader',
  /** The members were off or starting. */
  'noAnswer',
  /** Only recorded up to 0.7.0. */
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

export const episodeView = span.extend({
  kind: z.enum(episodeKinds),
  member: z.string().nullable().describe('Null if it concerns the whole cluster.'),
  isOutage: z.boolean().describe('Its observed part counts as downtime.'),
});
export type EpisodeView = z.infer<typeof episodeView>;

export const availabilityView = availabilityFigure.extend({
  lastHour: span.extend({
    observed: z
      .array(span)
      .describe('The periods that worked or failed, oldest first. The others are unknown.'),
    episodes: z.array(episodeView).describe('Oldest first. They may overlap, and may begin before the hour.'),
  }),
});
export type AvailabilityView = z.infer<typeof availabilityView>;
