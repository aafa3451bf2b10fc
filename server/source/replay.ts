import path from 'node:path';
import type { SourceNote } from '@/lib/api/snapshots';
import { formatZxid, zxidCounter } from '@/lib/protocol/zxid';
import { Jumps, skippedBetween, type Jump } from '@/server/storage/jumps';
import { requireRoom, type BaseTree } from './base-tree';
import { Continuity } from './continuity';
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
  /** The zxid of the next transaction, if it begins a new epoch. */
  readonly nextEpochZxid: bigint | null;
  readonly notes: readonly SourceNote[];
  /** See `Continuity`. */
  readonly beginsEmpty: boolean | null;
  readonly endsByDigest: boolean;
  readonly unverifiedSkips: readonly bigint[];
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
  { onProgress, isStrict, ignoresDigests }: LoadOptions,
): Replayed & { readonly hole: Jump | null } {
  const { database } = base;
  const jumps = new Jumps(database, files.snapshots);
  const continuity = isStrict === true ? new Continuity(database, base.file !== null) : null;
  const gaps: SourceNote[] = [];
  let nextEpochZxid: bigint | null = null;
  // A snapshot's name proves that this transaction existed, unless it is the start of an epoch.
  const hasSnapshotBefore = (end: bigint): boolean =>
    files.snapshots.some(({ zxid }) => zxid > database.lastApplied && zxid < end && zxidCounter(zxid) !== 0n);
  let next: Replayed['next'] | null = null;
  let { timeMs } = base;
  let count = 0;
  let firstMs = 0;
  const damage = readLogs(files.logs, base.zxid, (txn, jump, file) => {
    // Without a snapshot, the logs are taken from wherever they begin.
    const isStart = base.file === null && count === 0;
    if (txn.zxid > limit || (jump?.isAfterDamage === true && !isStart)) {
      const isSure = jump === null || (!jump.isAfterDamage && skippedBetween(jump.last, jump.next) === 0n);
      next = isSure && !hasSnapshotBefore(txn.zxid) ? 'transaction' : 'unknown';
      nextEpochZxid = jump?.next ?? null;
      if (txn.zxid <= limit) gaps.push(gapNote(jump!));
      return false;
    }
    if (jump !== null && !isStart) jumps.add(jump);
    continuity?.before(txn, isStart ? null : jump);
    database.apply(txn);
    continuity?.after();
    jumps.replayed();
    timeMs = txn.timeMs;
    firstMs ||= timeMs;
    count += 1;
    if (count % progressEvery !== 0) return true;
    requireRoom(files.path, database.tree.nodes.size);
    onProgress?.(file, database.tree.nodes.size - 1, count);
    return true;
  });
  next ??= damage.length === 0 && !hasSnapshotBefore(noLimit) ? 'end' : 'unknown';
  const proven = jumps.hole();
  const suspected = ignoresDigests === true ? null : (continuity?.hole ?? null);
  const endsByDigest = suspected !== null && (proven === null || suspected.last < proven.last);
  const facts = {
    beginsEmpty: continuity?.beginsEmpty ?? null,
    unverifiedSkips: database.drift() === null ? jumps.skips().map(({ last }) => last) : [],
    notes: [...damage, ...gaps],
    hole: endsByDigest ? suspected : proven,
  };
  return { base, count, timeMs, firstMs, next, nextEpochZxid, endsByDigest, ...facts };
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
  return {
    ...again,
    next: 'unknown',
    endsByDigest: first.endsByDigest,
    notes: [...again.notes, gapNote(hole)],
  };
}
