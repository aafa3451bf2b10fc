import { minuteMs } from '@/lib/base/duration';
import type { DraftWithId } from './changes';

/**
 * Drops most values of a frequently written path. Within a minute, and between two changes of another kind, it keeps
 * each session's first and last write. It also keeps the write with which the last session took over, because undoing
 * that session returns to it.
 */

/** Up to this many writes per path and minute are all kept, so a user who corrects a value finds every version. */
const writesMax = 10;

/** The fast check: usually no path is busy, and there is nothing to thin. */
function hasBusyPath(changes: readonly DraftWithId[]): boolean {
  const writes = new Map<string, number>();
  return changes.some(({ kind, path }) => {
    if (kind !== 'set') return false;
    const count = (writes.get(path) ?? 0) + 1;
    writes.set(path, count);
    return count > writesMax;
  });
}

const minuteOf = ({ path, atMs }: DraftWithId): string => `${Math.floor(atMs / minuteMs)} ${path}`;

/** Returns the runs of consecutive writes to busy paths. */
function busyRuns(changes: readonly DraftWithId[]): DraftWithId[][] {
  const totals = new Map<string, number>();
  const open = new Map<string, DraftWithId[]>();
  const runs: DraftWithId[][] = [];
  for (const change of changes) {
    const key = minuteOf(change);
    if (change.kind === 'gap') open.clear();
    else if (change.kind !== 'set') open.delete(change.path);
    else {
      totals.set(key, (totals.get(key) ?? 0) + 1);
      const run = open.get(change.path);
      if (run !== undefined && minuteOf(run[0]!) === key) run.push(change);
      else open.set(change.path, runs[runs.push([change]) - 1]!);
    }
  }
  return runs.filter((run) => totals.get(minuteOf(run[0]!))! > writesMax);
}

function keptOf(run: readonly DraftWithId[]): Set<DraftWithId> {
  const first = new Map<bigint, DraftWithId>();
  const last = new Map<bigint, DraftWithId>();
  let takeover = run[0]!;
  for (const write of run) {
    if (!first.has(write.session)) first.set(write.session, write);
    last.set(write.session, write);
    if (write.session !== takeover.session) takeover = write;
  }
  return new Set([...first.values(), ...last.values(), takeover]);
}

/** Calls `onDrop` for each dropped write. The next kept write of the same path counts it in `thinned`. */
export function thinned(
  changes: readonly DraftWithId[],
  onDrop: (write: DraftWithId) => void = () => undefined,
): readonly DraftWithId[] {
  if (!hasBusyPath(changes)) return changes;
  const runs = busyRuns(changes);
  const busy = new Set(runs.flat());
  // A transaction that changes other znodes too stays whole, so that it can be undone as one.
  const whole = new Set(changes.filter((change) => !busy.has(change)).map(({ zxid }) => zxid));
  const outcomes = new Map<DraftWithId, DraftWithId | null>();
  for (const run of runs) {
    const kept = keptOf(run);
    let dropped: DraftWithId[] = [];
    for (const write of run) {
      const isKept = kept.has(write) || whole.has(write.zxid);
      outcomes.set(write, isKept ? withCount(write, dropped) : null);
      if (!isKept) onDrop(write);
      if (isKept) dropped = [];
      else dropped.push(write);
    }
  }
  return changes.flatMap((change) => (busy.has(change) ? (outcomes.get(change) ?? []) : change));
}

function withCount(write: DraftWithId, dropped: readonly DraftWithId[]): DraftWithId {
  if (dropped.length === 0) return write;
  const count = dropped.reduce((sum, one) => sum + one.thinned + 1, write.thinned);
  // The dropped writes cover the time back to the previous change.
  return { ...write, thinned: count, sinceMs: null };
}
