import 'server-only';
import type { ChildSkipReason } from '@/lib/api/job-reasons';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { parentPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import type { ImageParts } from '@/lib/services/core/journal/image';
import type { ItemFailure } from '../items/apply';
import type { JobItem } from '../items/item';
import type { CleanupStore, Skip } from '../store/cleanup-store';

/** Groups the pending items of a cleanup by child, and compares znodes with the plan. */

export interface PlannedChild {
  readonly path: string;
  /** Its pending items, children first. The last one is the child itself, unless the plan lacks it. */
  readonly seqs: number[];
  /** The number of pending items directly below each of its znodes. */
  readonly below: Map<string, number>;
  requestBytes: number;
  valueBytes: number;
  /** False if the child changed while it was planned, so that the plan has only a part of it. */
  isComplete: boolean;
}

/** The size of a delete in a transaction. */
export const deleteBytes = (chroot: string, path: string): number => 17 + Buffer.byteLength(chroot + path);

/** A child's own item follows those of its descendants. Only children that were planned in one batch are interleaved. */
export async function* plannedChildren(
  store: CleanupStore,
  parent: string,
  chroot: string,
): AsyncGenerator<PlannedChild> {
  const open = new Map<string, PlannedChild>();
  const slice = new TimeSlice();
  for (let rows = store.pendingAfter(-1); rows.length > 0; rows = store.pendingAfter(rows.at(-1)!.seq)) {
    for (const { seq, path, valueBytes } of rows) {
      const end = path.indexOf('/', parent.length + 1);
      const top = end < 0 ? path : path.slice(0, end);
      const child: PlannedChild = open.get(top) ?? {
        path: top,
        seqs: [],
        below: new Map(),
        requestBytes: 0,
        valueBytes: 0,
        isComplete: false,
      };
      child.seqs.push(seq);
      child.requestBytes += deleteBytes(chroot, path);
      child.valueBytes += valueBytes;
      if (end < 0) {
        open.delete(top);
        yield { ...child, isComplete: true };
      } else {
        open.set(top, child);
        countBelow(child, path, 1);
      }
    }
    await slice.yieldIfDue();
  }
  yield* open.values();
}

export function countBelow({ below }: PlannedChild, path: string, by: 1 | -1): void {
  const parent = parentPath(path);
  below.set(parent, (below.get(parent) ?? 0) + by);
}

/** A znode's current state, or null if it does not exist. */
export interface ReadItem {
  readonly item: JobItem;
  readonly now: ImageParts | null;
}

/** A znode whose Stat is hidden may still be the planned one. */
export const mayBePlanned = ({ item, now }: ReadItem): boolean =>
  now !== null && (now.stat === null || formatZxid(now.stat.czxid) === item.args.czxid);

function changeOf(read: ReadItem, below: number): ChildSkipReason | null {
  const { version, aversion, mzxid, cversion, numChildren = 0 } = read.item.args;
  // Members delete a container or a TTL znode after the job has deleted its children.
  if (read.now === null) return numChildren > 0 && below === 0 ? null : 'deleted';
  const { stat } = read.now;
  if (stat === null) return 'acl';
  if (!mayBePlanned(read)) return 'recreated';
  if (stat.version !== version || formatZxid(stat.mzxid) !== mzxid) return 'value';
  if (aversion !== undefined && stat.aversion !== aversion) return 'acl';
  // A missing child is noticed when it is read itself.
  if (stat.numChildren > below) return 'children';
  // Deletes leave this sum as it is, and each create adds two. Plans of earlier releases lack it.
  const isSameSum =
    cversion === undefined || ((cversion + numChildren) | 0) === ((stat.cversion + stat.numChildren) | 0);
  return isSameSum ? null : 'children';
}

/** Returns the first difference from the plan, or null. */
export function findChange(child: PlannedChild, reads: readonly ReadItem[]): Skip | null {
  const top = reads.find(({ item }) => item.path === child.path);
  if (top !== undefined && top.now !== null && !mayBePlanned(top))
    return { why: 'recreated', znode: child.path };
  for (const read of reads) {
    const why = changeOf(read, child.below.get(read.item.path) ?? 0);
    if (why !== null) return { why, znode: read.item.path };
  }
  return null;
}

const explanations: Readonly<Record<ChildSkipReason, (znode: string) => string>> = {
  value: (znode) => `the value of ${znode} was changed`,
  acl: (znode) => `the ACL of ${znode} was changed`,
  children: (znode) => `a child of ${znode} was created`,
  deleted: (znode) => `${znode} was deleted`,
  recreated: (znode) => `${znode} was deleted and created again`,
  duringPlan: () => 'it changed while the plan was made',
  stopped: () => 'the job was stopped during its deletion',
  notRestorable: (znode) => `it needs several transactions, and ${znode} could not be restored`,
  failed: (znode) => `${znode} could not be deleted`,
};

/** The code and the message of a skipped child's items, for the report. */
export const skipReasonOf = (child: string, { why, znode }: Skip): ItemFailure => ({
  code: 'SKIPPED',
  message: `${child} was skipped, because ${explanations[why](znode)}.`,
});
