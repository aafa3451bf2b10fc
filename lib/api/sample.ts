import { z } from 'zod';
import { epochMs, hexId } from './common';

/**
 * The sample clients demonstrate typical uses of ZooKeeper. They run only on the bundled ensemble.
 *
 * GET /living returns their status, POST starts them and loads the sample tree, and DELETE removes them and their
 * znodes. GET /living/source?role= returns the source code of one role.
 */
export const sampleRole = z.enum(['worker', 'service', 'subscriber', 'candidate', 'customer', 'visitor']);
export type SampleRole = z.infer<typeof sampleRole>;

export const sampleActivity = z.enum([
  'connects',
  /** Worker: queued for the lock, holding it, or pausing between turns. */
  'waits',
  'holds',
  'rests',
  /** Service: registered, or stopped as if for an update. */
  'serves',
  'stops',
  /** Subscriber: `detail` is its version of the configuration. */
  'has',
  'leads',
  'standsBy',
  /** Customer: `detail` is the number of its last order. */
  'orders',
  'reads',
  /** It simulated a crash, and restarts automatically. */
  'crashed',
]);
export type SampleActivity = z.infer<typeof sampleActivity>;

export const sampleActor = z.object({
  /** For example `worker-2`. The name also appears in the client's znodes. */
  name: z.string(),
  role: sampleRole,
  /** The recipe of `lib/recipes` that it uses. */
  recipe: z.string(),
  /** The znode that shows its activity. */
  path: z.string(),
  /** Null until it connects. After a crash, this is the session that is about to expire. */
  session: hexId.nullable(),
  doing: sampleActivity,
  detail: z.string().nullable(),
  since: epochMs,
});
export type SampleActor = z.infer<typeof sampleActor>;

export const sampleClientsResponse = z.object({
  /** Also false after a restart of the console, although the clients' znodes remain. */
  running: z.boolean(),
  actors: z.array(sampleActor),
});
export type SampleClientsResponse = z.infer<typeof sampleClientsResponse>;

export const sampleSourceQuery = z.object({ role: sampleRole });
export const sampleSourceResponse = z.object({ file: z.string(), text: z.string() });
export type SampleSourceResponse = z.infer<typeof sampleSourceResponse>;
