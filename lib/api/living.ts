import { z } from 'zod';
import { epochMs, hexId } from './common';

/**
 * The sample clients demonstrate typical uses of ZooKeeper. They run only on the bundled ensemble.
 *
 * GET /living returns their status, POST starts them and loads the sample tree, and DELETE removes them and their
 * znodes. GET /living/source?role= returns the source code of one role.
 */
export const livingRole = z.enum(['worker', 'service', 'subscriber', 'candidate', 'customer', 'visitor']);
export type LivingRole = z.infer<typeof livingRole>;

export const livingActivity = z.enum([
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
export type LivingActivity = z.infer<typeof livingActivity>;

export const livingActor = z.object({
  /** For example `worker-2`. The name also appears in the client's znodes. */
  name: z.string(),
  role: livingRole,
  /** The recipe of `lib/recipes` that it uses. */
  recipe: z.string(),
  /** The znode that shows its activity. */
  path: z.string(),
  /** Null until it connects. After a crash, this is the session that is about to expire. */
  session: hexId.nullable(),
  doing: livingActivity,
  detail: z.string().nullable(),
  since: epochMs,
});
export type LivingActor = z.infer<typeof livingActor>;

export const livingResponse = z.object({
  /** Also false after a restart of the console, although the clients' znodes remain. */
  running: z.boolean(),
  actors: z.array(livingActor),
});
export type LivingResponse = z.infer<typeof livingResponse>;

export const livingSourceQuery = z.object({ role: livingRole });
export const livingSourceResponse = z.object({ file: z.string(), text: z.string() });
export type LivingSourceResponse = z.infer<typeof livingSourceResponse>;
