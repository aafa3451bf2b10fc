import { ops } from '@/lib/protocol/ops';
import { parentPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { readLogs } from '@/server/source/logs';
import { shortened, type LogFile } from '@/server/source/source';
import { skippedBetween } from '@/server/storage/jumps';
import { isCreateType, type Txn } from '@/server/tree/txn';

/** Summarises the transactions after the point, in bounded memory. */

const trackedMax = 10_000;
const listedMax = 20;
const sequenceDigits = 10;

interface SubtreeLoss {
  readonly path: string;
  creates: number;
  updates: number;
  deletes: number;
}

/** Lost creates had `count` of the numbers from `first` to `last` below this parent. */
interface SequenceLoss {
  readonly path: string;
  first: number;
  last: number;
  count: number;
}

export interface Losses {
  /** The readable transactions after the point, including those of sessions and failed requests. */
  readonly transactions: number;
  /** At least this many more existed, and cannot be read. The lists do not include them. */
  readonly unreadableTransactions: number;
  readonly lastZxid: string | null;
  /** The subtrees with the most changes, and the number of changes in all others. */
  readonly subtrees: readonly Readonly<SubtreeLoss>[];
  readonly otherChanges: number;
  /** The parents with the most sequential creates, and the number of such creates below all others. */
  readonly sequences: readonly Readonly<SequenceLoss>[];
  readonly otherSequentialCreates: number;
}

const changesIn = ({ creates, updates, deletes }: SubtreeLoss): number => creates + updates + deletes;

/** Returns the list, and the weight of `total` that it leaves out. */
function largest<Item>(
  items: Iterable<Item>,
  weight: (item: Item) => number,
  total: number,
): [Item[], number] {
  const listed = [...items].sort((a, b) => weight(b) - weight(a)).slice(0, listedMax);
  return [listed, listed.reduce((left, item) => left - weight(item), total)];
}

class LossCounter {
  private subtrees = new Map<string, SubtreeLoss>();
  private readonly sequences = new Map<string, SequenceLoss>();
  /** Subtrees are two levels deep, or one if there are too many of those. */
  private depth = 2;
  private changes = 0;
  private sequentialCreates = 0;

  add(txn: Txn): void {
    if (txn.txns.some(({ type }) => type === ops.error.code)) return;
    for (const part of txn.txns) this.add(part);
    if (txn.path === '' || txn.type === ops.check.code) return;
    const isCreate = isCreateType(txn.type);
    const isDelete = txn.type === ops.delete.code || txn.type === ops.deleteContainer.code;
    this.changes += 1;
    if (this.subtrees.size >= trackedMax) this.merge();
    // A sequential name says nothing to people, so its parent is listed.
    const isNumbered = /\d{10}$/.test(txn.path.slice(-sequenceDigits));
    const subtree = this.subtreeOf(isNumbered ? parentPath(txn.path) : txn.path);
    if (subtree !== null) subtree[isCreate ? 'creates' : isDelete ? 'deletes' : 'updates'] += 1;
    if (isCreate && isNumbered) this.addSequence(txn);
  }

  private subtreeOf(znode: string): SubtreeLoss | null {
    const path = shortened(znode.split('/', this.depth + 1).join('/'));
    if (!this.subtrees.has(path) && this.subtrees.size < trackedMax)
      this.subtrees.set(path, { path, creates: 0, updates: 0, deletes: 0 });
    return this.subtrees.get(path) ?? null;
  }

  private merge(): void {
    if (this.depth === 1) return;
    const deeper = this.subtrees;
    this.depth = 1;
    this.subtrees = new Map();
    for (const { path, creates, updates, deletes } of deeper.values()) {
      const subtree = this.subtreeOf(path)!;
      subtree.creates += creates;
      subtree.updates += updates;
      subtree.deletes += deletes;
    }
  }

  /** A transaction does not say that a create was sequential, but its name then ends with the parent's counter. */
  private addSequence({ path: znode, parentCVersion }: Txn): void {
    const number = Number(znode.slice(-sequenceDigits));
    if (parentCVersion !== -1 && number !== parentCVersion - 1) return;
    this.sequentialCreates += 1;
    const path = shortened(parentPath(znode));
    const known = this.sequences.get(path) ?? { path, first: number, last: number, count: 0 };
    if (this.sequences.size < trackedMax) this.sequences.set(path, known);
    known.first = Math.min(known.first, number);
    known.last = Math.max(known.last, number);
    known.count += 1;
  }

  summary(): Pick<Losses, 'subtrees' | 'otherChanges' | 'sequences' | 'otherSequentialCreates'> {
    if (this.subtrees.size > listedMax) this.merge();
    const [subtrees, otherChanges] = largest(this.subtrees.values(), changesIn, this.changes);
    const [sequences, others] = largest(
      this.sequences.values(),
      ({ count }) => count,
      this.sequentialCreates,
    );
    return { subtrees, otherChanges, sequences, otherSequentialCreates: others };
  }
}

/** Logs that have the transactions after `from`. Those up to `end` existed. */
export interface LaterLogs {
  readonly logs: readonly LogFile[];
  readonly from: bigint;
  readonly end: bigint;
  /** It continues the history before it, after a gap. */
  readonly isAfterGap?: boolean;
}

export function lossesIn(parts: readonly LaterLogs[]): Losses {
  const counter = new LossCounter();
  let transactions = 0;
  let unreadable = 0n;
  let last = 0n;
  const skipTo = (zxid: bigint): void => {
    if (zxid > last) {
      unreadable = unreadable + skippedBetween(last, zxid) + 1n;
      last = zxid;
    }
  };
  for (const { logs, from, end, isAfterGap = false } of parts) {
    if (isAfterGap) skipTo(from);
    else last = from;
    if (last >= end) continue;
    readLogs(logs, last, (txn, jump) => {
      if (jump !== null) unreadable += skippedBetween(jump.last, jump.next);
      counter.add(txn);
      transactions += 1;
      last = txn.zxid;
      return true;
    });
    skipTo(end);
  }
  // not wide: a number of transactions.
  const unreadableTransactions = Number(unreadable);
  const lastZxid = transactions + unreadableTransactions === 0 ? null : formatZxid(last);
  return { transactions, unreadableTransactions, lastZxid, ...counter.summary() };
}
