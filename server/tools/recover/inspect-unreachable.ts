import { JuteError } from '@/lib/jute/error';
import { ops } from '@/lib/protocol/ops';
import { formatZxid } from '@/lib/protocol/zxid';
import { searchLog } from '@/server/source/log-search';
import type { DataFile } from '@/server/storage/files';
import { isCreateType, readTxn } from '@/server/tree/txn';
import type { HistoryFacts } from './history-facts';
import { isWitnessPath } from './inspect-witnesses';

/** Finds the last writes after a gap or damage. The folder's tree lacks them, but the other members should have them. */

const writesMax = 16;
const logsMax = 3;

export function unreachableWrites(logs: readonly DataFile[], lastZxid: bigint): HistoryFacts['unreachable'] {
  const writes: HistoryFacts['unreachable'] = [];
  const add = (payload: Buffer): void => {
    const txn = readTxn(payload);
    const parts = txn.type === ops.multi.code ? txn.txns : [txn];
    if (parts.some(({ type }) => type === ops.error.code)) return;
    for (const { type, path, ephemeral } of parts) {
      const isWrite = type === ops.setData.code || (isCreateType(type) && !ephemeral);
      if (isWrite && isWitnessPath(path) && writes.push({ path, zxid: formatZxid(txn.zxid) }) > writesMax)
        writes.shift();
    }
  };
  const first = logs.findLastIndex(({ zxid }) => zxid <= lastZxid + 1n);
  for (const log of logs.slice(Math.max(first, logs.length - logsMax, 0)))
    searchLog(log.path, 0, (payload, zxid) => {
      try {
        if (zxid > lastZxid) add(payload);
      } catch (error) {
        if (!(error instanceof JuteError)) throw error;
      }
    });
  return writes;
}
