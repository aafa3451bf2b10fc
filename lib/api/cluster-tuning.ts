import { z } from 'zod';
import { restoreLimits } from './limits';
import { historyDefaults, restoreDefaults } from './recorder';

/**
 * Keys of a cluster in the configuration file that name no file, variable or host. So the form and the command line
 * accept them too.
 */

export const historyKeys = {
  recorder: z.boolean().optional(),
  days: z.int().min(1).max(3_650).default(historyDefaults.days),
  bytes: z
    .int()
    .min(16 * 2 ** 20)
    .max(2 ** 50)
    .default(historyDefaults.bytes),
  restore: z
    .strictObject({
      hours: z.int().min(1).max(restoreLimits.hoursMax).default(restoreDefaults.hours),
      bytes: z.int().min(restoreLimits.bytesMin).max(restoreLimits.bytesMax).default(restoreDefaults.bytes),
    })
    .optional(),
};

export const memberCriticalAfterSeconds = z.int().min(0).max(86_400);

export const clusterTuning = z.strictObject({
  memberCriticalAfterSeconds: memberCriticalAfterSeconds.optional(),
  history: z.strictObject(historyKeys).optional(),
});
export type ClusterTuning = z.output<typeof clusterTuning>;
