import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { Answered } from '@/lib/client/session-client';
import { aclOf } from '@/lib/protocol/acl';
import { createdStat, type Stat } from '@/lib/protocol/data';
import { isKeeperError, type ErrorName } from '@/lib/protocol/errors';
import { createOperation, failureOf, type MultiOp, type MultiResult } from '@/lib/protocol/multi';
import {
  copyFailure,
  failureForCode,
  notDone,
  sent,
  sessionErrors,
  unsent,
  type AppliedItem,
  type PreparedItem,
} from '../items/apply';

/** Turns prepared items into requests, and replies into results. */

function operationOf({ item, data, temporaryAcl: acl }: PreparedItem): MultiOp {
  const { path, args } = item;
  if (item.op === 'delete') return { op: 'delete', path, version: args.version ?? 0 };
  if (item.op === 'set') return { op: 'setData', path, data, version: args.version ?? 0 };
  return createOperation({ path, data, acl: acl ?? aclOf(args.acl ?? []) }, args.kind);
}

function statOf({ data }: PreparedItem, result: MultiResult | undefined, zxid: bigint): Stat | null {
  if (result?.op === 'create') return createdStat(zxid, data?.byteLength ?? 0);
  return result?.op === 'setData' || result?.op === 'create2' ? result.stat : null;
}

function refused(one: PreparedItem, error: ErrorName): AppliedItem {
  if (one.item.op === 'delete' && error === 'NONODE')
    return { item: one.item, fault: null, how: 'gone', before: null, after: null };
  return notDone(one, failureForCode(error));
}

/** If the transaction fails, all items but the cause are `unsent`. */
export async function sendTransaction(
  client: ZooKeeperClient,
  items: readonly PreparedItem[],
): Promise<AppliedItem[]> {
  const operations: MultiOp[] = [];
  const positions = items.map((one) => {
    if (one.copy !== undefined) operations.push({ op: 'check', ...one.copy });
    return operations.push(operationOf(one)) - 1;
  });
  const { value, zxid } = await client.tryMulti(operations);
  const failed = failureOf(value);
  const place = { session: client.status.sessionId, zxid };
  if (failed === null)
    return items.map((one, at) => sent(one, statOf(one, value[positions[at]!], zxid), place));
  const cause = positions.findIndex((position) => position >= failed.index);
  return items.map((one, at) => {
    if (at !== cause) return unsent(one.item);
    return positions[at] === failed.index
      ? refused(one, failed.name)
      : notDone(one, copyFailure(one.copy!.path));
  });
}

async function request(client: ZooKeeperClient, one: PreparedItem): Promise<Answered<Stat | null>> {
  const { op, path, args } = one.item;
  const { version = 0, kind } = args;
  if (op === 'set') return client.setData(path, one.data, version);
  if (op === 'delete') return { ...(await client.delete(path, version)), value: null };
  const acl = one.temporaryAcl ?? aclOf(args.acl ?? []);
  if (op === 'acl') return client.setACL(path, acl, version);
  const created = await (kind?.kind === 'ttl'
    ? client.create(path, one.data, acl, 'persistentWithTtl', kind.ttlMs)
    : client.create(path, one.data, acl, kind?.kind === 'container' ? 'container' : 'persistent'));
  // Older members return no Stat, and one that is read afterwards may include another client's change.
  return { ...created, value: createdStat(created.value.stat.czxid, one.data?.byteLength ?? 0) };
}

/** Sends an item outside a transaction. */
export async function sendAlone(client: ZooKeeperClient, one: PreparedItem): Promise<AppliedItem> {
  try {
    const { value, zxid } = await request(client, one);
    return sent(one, value, { session: client.status.sessionId, zxid });
  } catch (error) {
    if (isKeeperError(error) && !sessionErrors.includes(error.code)) return refused(one, error.code);
    throw error;
  }
}
