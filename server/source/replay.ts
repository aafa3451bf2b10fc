import path from 'node:path';
import type { SourceNote } from '@/lib/api/snapshots';
import { formatZxid } from '@/lib/protocol/zxid';
import { Jumps, skippedBetween, type Jump } from '@/server/storage/jumps';
import { requireRoom, type BaseTree } from './base-tree';
import { readLogs } from './logs';
import type { LoadOptions, ServerFiles } from './source';

export interface Replayed {
  readonly base: BaseTree;
  readonly count: number;
  /** The time of the last applied transaction, or else of the newest value. */
  readonly timeMs: number;
  /** The time of the first applied transaction. */
  readonly firstMs: number;
  /** What follows the last applied transaction: the next one, the end of the logs, or something unknown. */
  readonly next: 'transaction' | 'end' | 'unknown';
  readonly notes: readonly SourceNote[];
}

export const noLimit = (1n << 63n) - 1n;
const progressEvery = 1_024;

const gapNote = ({ file, last, next }: Jump): SourceNote => ({
  kind: 'gap',
  file: path.basename(file),
  zxid: formatZxid(last),
  laterZxid: formatZxid(next),
});

/** `hole` is a gap that showed only in the digests of later transactions, which the tree now has. */
function replayOnce(
  base: BaseTree,
  files: ServerFiles,
  limit: bigint,
  { onProgress }: LoadOptions,
): Replayed & { readonly hole: Jump | null } {
  const { database } = base;
  const jumps = new Jumps(database, files.snapshots);
  const gaps: SourceNote[] = [];
  let next: Replayed['next'] | null = null;
  let { timeMs } = base;
  let [count, firstMs] = [0, 0];
  const damage = readLogs(files.logs, base.zxid, (txn, jump, file) => {
    // Without a snapshot, the logs are taken from wherever they begin.
    const isStart = base.file === null && count === 0;
    if (txn.zxid > limit || (jump?.isAfterDamage === true && !isStart)) {
      const isSure = jump === null || (!jump.isAfterDamage && skippedBetween(jump.last, jump.next) === 0n);
      next = isSure ? 'transaction' : 'unknown';
      if (txn.zxid <= limit) gaps.push(gapNote(jump!));
      return false;
    }
    if (jump !== null && !isStart) jumps.add(jump);
    database.apply(txn);
    jumps.replayed();
    timeMs = txn.timeMs;
    firstMs ||= timeMs;
    count += 1;
    if (count % progressEvery !== 0) return true;
    requireRoom(files.path, database.tree.nodes.size);
    onProgress?.(file, database.tree.nodes.size - 1, count);
    return true;
  });
  next ??= damage.length === 0 ? 'end' : 'unknown';
  return { base, count, timeMs, firstMs, next, notes: [...damage, ...gaps], hole: jumps.hole() };
}

/** Applies the transactions up to `limit`, and stops before the first gap. `load` returns the same base again. */
export async function replay(
  base: BaseTree,
  load: () => Promise<BaseTree>,
  files: ServerFiles,
  limit: bigint,
  options: LoadOptions,
): Promise<Replayed> {
  const first = replayOnce(base, files, limit, options);
  const { hole } = first;
  if (hole === null) return first;
  base.database.tree.clear();
  const again = replayOnce(await load(), files, hole.last, options);
  return { ...again, next: 'unknown', notes: [...again.notes, gapNote(hole)] };
}
