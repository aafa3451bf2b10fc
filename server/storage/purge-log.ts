import { BurstLog } from '@/server/runtime/burst-log';
import type { Log } from '@/server/runtime/log';
import type { PurgeEvents } from './purger';
import { purgeAtStart, type PurgeSettings } from './start-purge';

/** The lines have the wording of Apache's DatadirCleanupManager and PurgeTxnLog. */
export function purgeLogOf(log: BurstLog): PurgeEvents {
  return {
    started: () => log.info('Purge task', 'Purge task started.'),
    removed: (path) => log.info('Removing file', `Removing file: ${path}`),
    completed: ({ files, durationMs }) =>
      log.info('Purge task', 'Purge task completed.', { files, ms: Math.round(durationMs) }),
  };
}

/** `purgeAtStart` with its lines. Returns true if a purge is still due after the recovery. */
export async function loggedPurgeAtStart(settings: PurgeSettings, log: Log): Promise<boolean> {
  const bursts = new BurstLog(log);
  try {
    return await purgeAtStart(settings, {
      warn: (sentence) => log.warn(sentence),
      onPurge: purgeLogOf(bursts),
    });
  } finally {
    bursts.close();
  }
}
