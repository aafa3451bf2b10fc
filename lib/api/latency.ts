import { z } from 'zod';
import { epochMs } from './common';
import { faultCode } from './fault-code';

/** The current latency of members, as the Overview and the list of clusters report it. */

export const latencyFigure = z.object({
  ms: z.number(),
  source: z
    .enum(['member', 'probe'])
    .describe(
      "`member`: the mean of the requests that the member counted. `probe`: one request of the console, without the network's round trip.",
    ),
  /** The period that the figure covers. */
  from: epochMs,
  to: epochMs,
  /** The number of requests. */
  count: z.int(),
  /** The probe has no reply yet, so `ms` is a lower bound. */
  atLeast: z.boolean(),
});
export type LatencyFigure = z.infer<typeof latencyFigure>;

/** Null means that nothing was measured recently. A sync waits for earlier writes, but is not written to disk itself. */
export const currentLatency = z.object({
  read: latencyFigure.nullable(),
  write: latencyFigure.nullable(),
  sync: latencyFigure.nullable(),
});
export type CurrentLatency = z.infer<typeof currentLatency>;

export const memberLatency = currentLatency.extend({
  /** The round trip between the console and the member. */
  networkMs: z.number().nullable(),
  /** Why the probe has no session, or null. */
  probeFault: z.string().nullable(),
  probeFaultCode: faultCode.optional(),
});
export type MemberLatency = z.infer<typeof memberLatency>;

export const probeMode = z
  .enum(['off', 'reads', 'writes'])
  .describe('`reads` times a read and a sync. `writes` also times a transaction that changes no znode.');
export type ProbeMode = z.infer<typeof probeMode>;
