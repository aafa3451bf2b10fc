import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { failureOf } from '@/lib/protocol/multi';
import {
  alreadyDone,
  beforeOf,
  checkItem,
  dependencyFailure,
  failureForCode,
  notDone,
  operationOf,
  sent,
  type AppliedItem,
  type ItemFailure,
  type PreparedItem,
} from './apply';
import { prepareItems, type ChunkContext } from './apply-chunk';
import type { JobItem } from './job-items';

/** Sets values in one transaction. Unlike `applyChunk`, it sends none of them if one cannot be set. */

type Failures = ReadonlyMap<PreparedItem, ItemFailure>;

const unknownOutcome: ItemFailure = {
  code: 'OUTCOME_UNKNOWN',
  message: 'The reply to the transaction was lost, and another client has changed the znode since.',
};

function failAll(items: readonly PreparedItem[], failures: Failures): AppliedItem[] {
  const [culprit] = failures.keys();
  return items.map((one) => notDone(one, failures.get(one) ?? dependencyFailure(culprit!.item.path)));
}

async function send(
  client: ZooKeeperClient,
  items: readonly PreparedItem[],
  sending: readonly PreparedItem[],
): Promise<AppliedItem[]> {
  const { value, zxid } = await client.tryMulti(sending.map(operationOf));
  const failed = failureOf(value);
  if (failed !== null)
    return failAll(items, new Map([[sending[failed.index]!, failureForCode(failed.name)]]));
  const place = { session: client.status.sessionId, zxid };
  return items.map((one) => {
    const result = value[sending.indexOf(one)];
    return result?.op === 'setData' ? sent(one, result.stat, place) : alreadyDone(one);
  });
}

export async function applyAtomically(
  client: ZooKeeperClient,
  planned: readonly JobItem[],
  context: ChunkContext,
): Promise<AppliedItem[]> {
  // Only copies and ACLs can fail to be prepared.
  const items = (await prepareItems(client, planned, context)) as PreparedItem[];
  const verdicts = items.map(checkItem);
  const sending = items.filter((_, index) => verdicts[index] === 'send');
  const failures: Failures = new Map(
    verdicts.flatMap((verdict, index) => (typeof verdict === 'string' ? [] : [[items[index]!, verdict]])),
  );
  const willSend = failures.size === 0 && sending.length > 0;
  context.begin(willSend ? sending.map((one) => ({ item: one.item, before: beforeOf(one) })) : []);
  if (!willSend) {
    // A znode that still has its old version proves that an attempt with a lost reply was not applied.
    const mayBeApplied = sending.length === 0 && planned.some((item) => context.wasSent?.(item));
    if (failures.size > 0 && !mayBeApplied) return failAll(items, failures);
    return items.map((one) => (failures.has(one) ? notDone(one, unknownOutcome) : alreadyDone(one)));
  }
  try {
    return await send(client, items, sending);
  } catch (error) {
    if (!isConnectionFault(error, 'tooLarge')) throw error;
    // The old values can be larger than the new ones, and it must remain possible to restore them.
    if (planned[0]!.args.undoes !== undefined)
      return [
        ...items.filter((one) => !sending.includes(one)).map(alreadyDone),
        ...(await context.sender.send(client, sending)),
      ];
    const fault = { code: 'TOO_LARGE', message: `The transaction is too large: ${error.message}.` };
    return items.map((one) => notDone(one, fault));
  }
}
