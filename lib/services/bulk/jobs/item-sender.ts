import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import type { ClusterSettings } from '@/lib/config/settings';
import { aclOf } from '@/lib/protocol/acl';
import { createdStat, type Stat } from '@/lib/protocol/data';
import { isKeeperError, type ErrorName } from '@/lib/protocol/errors';
import { failureOf, type MultiResult } from '@/lib/protocol/multi';
import { isDescendant } from '@/lib/protocol/path';
import { loadWatchOf } from '@/lib/services/core/clusters/load-watch';
import { alwaysAcceptedBytes, knownRequestLimit } from '@/lib/services/core/clusters/request-limit';
import {
  dependencyFailure,
  failureForCode,
  notDone,
  operationOf,
  sent,
  sessionErrors,
  type AppliedItem,
  type PreparedItem,
} from './apply';
import { withFirstChildren } from './expiring-parents';

/** Sends checked items to one cluster, in as few transactions as fit. If an item fails, the others are sent again. */

/** Other clients' writes wait behind a transaction, and the members' own packets are larger than the request. */
const transactionBytesMax = 262_144;
/** The bytes of an operation without its texts, and of an ACL entry without its texts. */
const operationBytes = 32;
const entryBytes = 12;
/** After a failed transaction, the next ones are small at first, because more items may fail. */
const sizeAfterFailure = 8;

function bytesOf({ item: { path, args }, data, temporaryAcl }: PreparedItem, chroot: string): number {
  let bytes = operationBytes + Buffer.byteLength(chroot + path) + (data?.byteLength ?? 0);
  for (const { scheme, id } of temporaryAcl ?? args.acl ?? [])
    bytes += entryBytes + Buffer.byteLength(scheme + id);
  return bytes;
}

function statOf({ data }: PreparedItem, result: MultiResult | undefined, zxid: bigint): Stat | null {
  if (result?.op === 'create') return createdStat(zxid, data?.byteLength ?? 0);
  return result?.op === 'setData' || result?.op === 'create2' ? result.stat : null;
}

/** The children of a failed create would fail too, and so would the parents of a failed delete. */
function dependsOn({ item }: PreparedItem, { item: failed }: PreparedItem): boolean {
  if (failed.op === 'create') return isDescendant(item.path, failed.path);
  return failed.op === 'delete' && item.path !== '/' && isDescendant(failed.path, item.path);
}

/** Returns the results that a failure decides, and the items that are still to be sent. */
function afterFailure(
  items: readonly PreparedItem[],
  culprit: PreparedItem,
  error: ErrorName,
): [AppliedItem[], PreparedItem[]] {
  const { item } = culprit;
  const rest = items.filter((one) => one !== culprit);
  if (item.op === 'delete' && error === 'NONODE')
    return [[{ item, fault: null, how: 'gone', before: null, after: null }], rest];
  const blocked = rest.filter((one) => dependsOn(one, culprit));
  return [
    [
      notDone(culprit, failureForCode(error)),
      ...blocked.map((one) => notDone(one, dependencyFailure(item.path))),
    ],
    rest.filter((one) => !dependsOn(one, culprit)),
  ];
}

export class ItemSender {
  private bytesMax = transactionBytesMax;
  /** The transactions in a row during which the connection ended. */
  private losses = 0;

  constructor(private readonly cluster: ClusterSettings) {}

  /** All items must have the same operation. Throws only errors that concern no single item. */
  async send(client: ZooKeeperClient, items: readonly PreparedItem[]): Promise<AppliedItem[]> {
    if (items[0]?.item.op === 'acl') return this.timed(items.length, () => sendAcls(client, items));
    const results: AppliedItem[] = [];
    let size = items.length;
    for (let left = items; left.length > 0;) {
      const part = this.leadingPart(left, size, client.chroot);
      try {
        const { value, zxid } = await this.timed(part.length, () => client.tryMulti(part.map(operationOf)));
        this.losses = 0;
        const failed = failureOf(value);
        const place = { session: client.status.sessionId, zxid };
        const [decided, rest] =
          failed === null
            ? [part.map((one, at) => sent(one, statOf(one, value[at], zxid), place)), left.slice(part.length)]
            : afterFailure(left, part[failed.index]!, failed.name);
        results.push(...decided);
        left = rest;
        size = failed === null ? Math.min(items.length, size * 2) : Math.max(failed.index, sizeAfterFailure);
      } catch (error) {
        if (!isConnectionFault(error, 'tooLarge')) throw this.noteLoss(error);
        size = Math.ceil(part.length / 2);
        if (part.length > 1) continue;
        results.push(
          notDone(part[0]!, {
            code: 'TOO_LARGE',
            message: `It is too large to be written: ${error.message}.`,
          }),
        );
        left = left.slice(1);
      }
    }
    return results;
  }

  private timed<T>(count: number, send: () => Promise<T>): Promise<T> {
    return loadWatchOf(this.cluster).timeWrite(count, send);
  }

  private leadingPart(items: readonly PreparedItem[], size: number, chroot: string): readonly PreparedItem[] {
    const limit = this.cluster.juteMaxBuffer ?? knownRequestLimit(this.cluster.id);
    let room = Math.min(this.bytesMax, limit / 2);
    const end = items.findIndex((one, at) => ((room -= bytesOf(one, chroot)) < 0 || at >= size) && at > 0);
    if (end < 0) return items;
    const all = items.map(({ item }) => item);
    // A container's first child may exceed the usual bytes, unless the members may have refused them.
    const most = this.bytesMax < transactionBytesMax ? end : size;
    return items.slice(0, Math.min(most, withFirstChildren(all.slice(0, end), all).length));
  }

  /** Members close the connection if their jute.maxbuffer is lower than the console assumes. */
  private noteLoss(error: unknown): unknown {
    if (isConnectionFault(error, 'outcomeUnknown') && (this.losses += 1) >= 2)
      this.bytesMax = Math.max(alwaysAcceptedBytes / 2, this.bytesMax / 4);
    return error;
  }
}

/** A transaction cannot contain setACL, so each is a separate request. */
async function sendAcls(client: ZooKeeperClient, items: readonly PreparedItem[]): Promise<AppliedItem[]> {
  return Promise.all(
    items.map(async (one) => {
      const { path, args } = one.item;
      try {
        const { value, zxid } = await client.setACL(path, aclOf(args.acl ?? []), args.version ?? 0);
        return sent(one, value, { session: client.status.sessionId, zxid });
      } catch (error) {
        if (isKeeperError(error) && !sessionErrors.includes(error.code))
          return notDone(one, failureForCode(error.code));
        throw error;
      }
    }),
  );
}
