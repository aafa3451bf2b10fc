import type { Touch } from '@/lib/base/read-ahead';
import { column, noSlot, type NodeStore } from '@/server/tree/node-store';
import type { Txn } from '@/server/tree/txn';
import type { PendingWrite } from './request-path';

/** The steps that load what applying a prepared write reads (see lib/base/read-ahead). */
export function touchesOfApply(nodes: NodeStore): readonly Touch<PendingWrite>[] {
  return [touchTxn, touchFields, ({ txn }) => touchValue(txn) ^ touchRow(nodes, txn)];
}

/** These fields are spread over the cache lines of a transaction. */
function touchTxn({ txn }: PendingWrite): number {
  return txn.cxid ^ txn.version ^ txn.digestLow;
}

/** Each of these is an object of its own, the time too. */
function touchFields({ txn }: PendingWrite): number {
  return txn.path.length ^ txn.timeMs ^ (txn.data?.length ?? 0);
}

function touchValue({ data }: Txn): number {
  return data === null || data.length === 0 ? 0 : data[0]!;
}

/** A row spans two cache lines. */
function touchRow(nodes: NodeStore, { slot }: Txn): number {
  return slot === noSlot ? 0 : nodes.get(slot, column.czxid) ^ nodes.get(slot, column.dataLength);
}
