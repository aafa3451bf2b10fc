import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import type { ClusterSettings } from '@/lib/config/settings';
import { isDescendant } from '@/lib/protocol/path';
import { loadMonitorOf } from '@/lib/services/core/clusters/load-monitor';
import { alwaysAcceptedBytes, knownRequestLimit } from '@/lib/services/core/clusters/request-limit';
import {
  beforeOf,
  dependencyFailure,
  notDone,
  unsent,
  type AppliedItem,
  type ItemFailure,
  type PendingItem,
  type PreparedItem,
} from '../items/apply';
import { requestBytes, transactionBytesMax, transactionRoom } from '../items/request-size';
import { withFirstChildren } from './expiring-parents';
import { sendAlone, sendTransaction } from './item-requests';

/** Sends checked items to one cluster, in as few transactions as fit. If an item fails, the others are sent again. */

/** At most one transaction, or one batch of ACLs, is ever between these two calls. */
export interface TransactionLog {
  readonly begin: (sending: readonly PendingItem[]) => void;
  readonly settle: (results: readonly AppliedItem[]) => Promise<void>;
}

/** After a failed transaction, the next ones are small at first, because more items may fail. */
const sizeAfterFailure = 8;
/** A single large request that ends the connection this often is too large for the members. After the first such request, once is enough. */
const lossesOfOneMax = 3;

function bytesOf(
  { item: { op, path, args }, data, temporaryAcl, copy }: PreparedItem,
  chroot: string,
): number {
  const bytes = requestBytes(
    { op, path, valueBytes: data?.byteLength ?? 0, acl: temporaryAcl ?? args.acl },
    chroot,
  );
  return copy === undefined ? bytes : bytes + requestBytes({ op, path: copy.path, valueBytes: 0 }, chroot);
}

/** The children of a failed create would fail too, and so would the parents of a failed delete. */
function dependsOn({ item }: PreparedItem, { item: failed, fault }: AppliedItem): boolean {
  if (fault === null) return false;
  if (failed.op === 'create') return isDescendant(item.path, failed.path);
  return failed.op === 'delete' && item.path !== '/' && isDescendant(failed.path, item.path);
}

export class ItemSender {
  private bytesMax = transactionBytesMax;
  /** The transactions in a row during which the connection ended. */
  private losses = 0;
  /** The item that was alone in the last of them, and in how many. */
  private lostAlone = { seq: -1, count: 0 };
  /** The smallest request that the members are known to refuse. */
  private refusedBytes = Infinity;

  constructor(private readonly cluster: ClusterSettings) {}

  /** All items must have the same operation. Throws only errors that concern no single item. */
  async send(client: ZooKeeperClient, items: readonly PreparedItem[], log: TransactionLog): Promise<void> {
    if (items[0]?.item.op === 'acl') {
      // A transaction cannot contain setACL.
      const all = () => Promise.all(items.map((one) => sendAlone(client, one)));
      return log.settle(await this.logged(items, log, all));
    }
    let size = items.length;
    for (let left = items; left.length > 0;) {
      const part = this.leadingPart(left, size, client.chroot);
      const results = await this.sendPart(client, part, log);
      const culprit = results.find(({ how }) => how === 'not' || how === 'gone');
      if (culprit !== undefined) {
        const blocked = left.filter((one) => dependsOn(one, culprit));
        const ended = new Set([culprit.item, ...blocked.map(({ item }) => item)]);
        await log.settle([
          culprit,
          ...blocked.map((one) => notDone(one, dependencyFailure(culprit.item.path))),
          ...results.filter(({ item }) => !ended.has(item)),
        ]);
        left = left.filter(({ item }) => !ended.has(item));
        size = Math.max(results.indexOf(culprit), sizeAfterFailure);
        continue;
      }
      await log.settle(results);
      const isSent = results[0]!.how === 'sent';
      if (isSent) left = left.slice(part.length);
      size = isSent ? Math.min(items.length, size * 2) : Math.ceil(part.length / 2);
    }
  }

  /** Sends one transaction. If it fails, all items but the cause are `unsent`. The caller settles the results. */
  sendTogether(
    client: ZooKeeperClient,
    items: readonly PreparedItem[],
    log: TransactionLog,
  ): Promise<AppliedItem[]> {
    return this.logged(items, log, () => sendTransaction(client, items));
  }

  /** All results are `unsent` if the part is too large, and can be divided. */
  private async sendPart(
    client: ZooKeeperClient,
    part: readonly PreparedItem[],
    log: TransactionLog,
  ): Promise<AppliedItem[]> {
    const first = part[0]!;
    const bytes = bytesOf(first, client.chroot);
    // A transaction adds headers, for which the largest values leave no room.
    const isAlone = part.length === 1 && bytes > alwaysAcceptedBytes && first.copy === undefined;
    const lossesMax = this.refusedBytes === Infinity ? lossesOfOneMax : 1;
    if (isAlone && this.lostAlone.seq === first.item.seq && this.lostAlone.count >= lossesMax)
      this.refusedBytes = Math.min(this.refusedBytes, bytes);
    if (bytes >= this.refusedBytes)
      return [notDone(first, this.refusal(first)), ...part.slice(1).map(({ item }) => unsent(item))];
    try {
      return await (isAlone
        ? this.logged(part, log, async () => [await sendAlone(client, first)])
        : this.sendTogether(client, part, log));
    } catch (error) {
      if (!isConnectionFault(error, 'tooLarge')) throw error;
      if (part.length > 1) return part.map(({ item }) => unsent(item));
      return [
        notDone(first, { code: 'TOO_LARGE', message: `It is too large to be written: ${error.message}.` }),
      ];
    }
  }

  private refusal({ data }: PreparedItem): ItemFailure {
    return {
      code: 'TOO_LARGE',
      message:
        `Its value has ${data?.byteLength ?? 0} bytes, and members close the connection for a request of ${this.refusedBytes} bytes. ` +
        `Their jute.maxbuffer is probably lower than the ${this.limit} bytes that the console assumes. ` +
        'Raise it, or set juteMaxBuffer in zoodeck.yaml.',
    };
  }

  private get limit(): number {
    return this.cluster.juteMaxBuffer ?? knownRequestLimit(this.cluster.id);
  }

  private async logged(
    items: readonly PreparedItem[],
    log: TransactionLog,
    send: () => Promise<AppliedItem[]>,
  ): Promise<AppliedItem[]> {
    log.begin(items.map((one) => ({ item: one.item, before: beforeOf(one) })));
    try {
      const results = await loadMonitorOf(this.cluster).timeWrite(items.length, send);
      this.losses = 0;
      return results;
    } catch (error) {
      if (isConnectionFault(error, 'outcomeUnknown')) this.noteLoss(items);
      throw error;
    }
  }

  private leadingPart(items: readonly PreparedItem[], size: number, chroot: string): readonly PreparedItem[] {
    let room = Math.min(this.bytesMax, transactionRoom(this.limit));
    const end = items.findIndex((one, at) => ((room -= bytesOf(one, chroot)) < 0 || at >= size) && at > 0);
    if (end < 0) return items;
    const all = items.map(({ item }) => item);
    // A container's first child may exceed the usual bytes, unless the members may have refused them.
    const most = this.bytesMax < transactionBytesMax ? end : size;
    return items.slice(0, Math.min(most, withFirstChildren(all.slice(0, end), all).length));
  }

  /** Members close the connection if their jute.maxbuffer is lower than the console assumes. */
  private noteLoss(items: readonly PreparedItem[]): void {
    if ((this.losses += 1) >= 2) this.bytesMax = Math.max(alwaysAcceptedBytes / 2, this.bytesMax / 4);
    const seq = items.length === 1 ? items[0]!.item.seq : -1;
    this.lostAlone = { seq, count: seq === this.lostAlone.seq ? this.lostAlone.count + 1 : 1 };
  }
}
