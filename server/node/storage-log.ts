import path from 'node:path';
import type { ServerConfig } from '@/server/config/server-config';
import type { BurstLog } from '@/server/runtime/burst-log';
import { purgeLogOf } from '@/server/storage/purge-log';
import type { StorageEvents } from '@/server/storage/storage';

/** The lines about a slow disk and about purges. Those about the transaction log begin like Apache's. */

const fsyncing = 'fsync-ing the write ahead log';
const hangs = 'The disk does not respond';

export function storageLogOf(
  config: ServerConfig,
  log: BurstLog,
): Pick<StorageEvents, 'warnOfSlowCommit' | 'onHang' | 'onPurge'> {
  const phrase = `${fsyncing} in SyncThread:${config.ensemble?.serverId ?? 0}`;
  return {
    warnOfSlowCommit: (sentence, durationMs) =>
      log.warn(
        fsyncing,
        `${phrase} took ${Math.round(durationMs)}ms which will adversely effect operation latency. ${sentence}`,
      ),
    onHang({ doing, path: file, waitedMs }) {
      const ms = Math.round(waitedMs);
      const sentence = `${hangs}. ${doing} ${file} has not finished after ${ms} ms.`;
      const isLogWrite = path.basename(file).startsWith('log.') && !['Reading', 'Removing'].includes(doing);
      log.warn(hangs, isLogWrite ? `${phrase} has taken ${ms}ms so far. ${sentence}` : sentence);
    },
    onPurge: purgeLogOf(log),
  };
}
