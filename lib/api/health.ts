import { z } from 'zod';
import { sessionState } from './clusters';
import { epochMs } from './common';
import { backgroundTask } from './console';
import { problem } from './problems';

/** GET /api/health returns 200 while the process responds. /api/health/ready returns 503 until the console is ready. */
export const healthResponse = z.object({
  status: z.enum(['ok', 'degraded']),
  /** Every cluster was sampled once after the start, even if its members did not respond, and the database responds. */
  ready: z.boolean(),
  version: z.string(),
  /** The console's own problems, and one of each kind for its backups, recorders and tasks. Each makes the status `degraded`, but none makes the console unready. */
  problems: z.array(problem.pick({ kind: true, tone: true, since: true })),
  tasks: z.array(backgroundTask),
  clusters: z.array(
    z.object({
      id: z.string(),
      session: sessionState,
      sampledAt: epochMs.nullable(),
      /** False if the next round is overdue. */
      sampling: z.boolean(),
    }),
  ),
  databases: z.object({
    /** Whether each database is on disk. One in memory is lost when the process exits. */
    metrics: z.boolean(),
    changes: z.boolean(),
    answers: z.boolean(),
  }),
});
export type HealthResponse = z.infer<typeof healthResponse>;
