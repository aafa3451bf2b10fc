import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { dependencyFailure, notDone, unsent, type AppliedItem, type CheckedChunk } from '../items/apply';
import { sendChunk, type ChunkContext } from './apply-chunk';

/** Sends a whole job in one transaction. Unlike `sendChunk`, it sends nothing if one item cannot be applied. */

/** A move may have a thousand items, which would hide its few failures. So its other items stay pending. */
function failAll(results: readonly AppliedItem[], { guard }: ChunkContext): AppliedItem[] {
  const isCulprit = ({ fault }: AppliedItem): boolean => fault !== null && fault.code !== 'DEPENDS';
  const fault = dependencyFailure(results.find(isCulprit)!.item.path);
  return results.map((one) => {
    if (isCulprit(one)) return one;
    return guard === undefined ? { ...one, how: 'not', fault, after: null } : unsent(one.item);
  });
}

export async function sendAtomically(
  client: ZooKeeperClient,
  { sending, decided }: Pick<CheckedChunk, 'sending' | 'decided'>,
  context: ChunkContext,
): Promise<void> {
  let results = sending.map(({ item }) => unsent(item));
  const isFailed = (all: readonly AppliedItem[]): boolean => all.some(({ fault }) => fault !== null);
  try {
    if (sending.length > 0 && !isFailed(decided))
      results = await context.sender.sendTogether(client, sending, context);
  } catch (error) {
    // A move continues in several transactions.
    if (!isConnectionFault(error, 'tooLarge') || context.guard !== undefined) throw error;
    // The old values can be larger than the new ones, and it must remain possible to restore them.
    if (sending[0]!.item.args.undoes !== undefined) return sendChunk(client, { sending, decided }, context);
    const fault = { code: 'TOO_LARGE', message: `The transaction is too large: ${error.message}.` };
    results = sending.map((one) => notDone(one, fault));
  }
  const all = [...decided, ...results];
  await context.settle(isFailed(all) ? failAll(all, context) : all);
}
