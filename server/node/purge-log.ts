import type { BurstLog } from '@/server/runtime/burst-log';
import type { PurgeEvents } from '@/server/storage/purger';

/** The lines have the wording of Apache's DatadirCleanupManager and PurgeTxnLog. */
export function purgeLogOf(log: BurstLog): PurgeEvents {
  return {
    started: () => log.info('Purge task', 'Purge task started.'),
    removed: (path) => log.info('Removing file', `Removing file: ${path}`),
    completed: ({ files, durationMs }) =>
      log.info('Purge task', 'Purge task completed.', { files, ms: Math.round(durationMs) }),
  };
}
