import { firstIdAt } from './change-ids';
import type { ChangeDraft, DraftWithId } from './changes';
import type { Period } from './periods';
import { Segment } from './segment';
import { listSegments, removeSegment } from './segments';

/**
 * Takes out of a history what was recorded while the clock was ahead. Ids and times never decrease, so all later changes would
 * otherwise be in the future too.
 */

/**
 * They are rewritten in memory. With more, all times in the history are marked as uncertain until those changes expire.
 */
const changesMax = 50_000;

interface FutureChanges {
  /** The open file that is now the newest. */
  readonly segment: Segment;
  readonly segmentFirst: number;
  /** Its changes after this id are to be replaced. */
  readonly lastId: number;
  /** Oldest first. Blocks are taken whole, so the first ones may be from before the jump. */
  readonly changes: readonly DraftWithId[];
  /** The periods of the removed files. */
  readonly periods: readonly Period[];
}

/**
 * Deletes the files that begin after `limitMs`, and returns their content with the end of the file before. Returns null and changes
 * nothing if that is too much. After a crash, the history continues from the position of the remaining file.
 */
export function takeFutureChanges(folder: string, current: Segment, limitMs: number): FutureChanges | null {
  const limitId = firstIdAt(limitMs);
  const files = listSegments(folder);
  const index = files.findLastIndex(({ first }) => first <= limitId);
  if (index < 0) return null;
  const segments = files
    .slice(index)
    .map(({ file }) => (file === current.file ? current : new Segment(file)));
  const blocks = segments.map((segment) => segment.blocksFrom(limitId, limitMs));
  if (blocks.flat().reduce((sum, { count }) => sum + count, 0) > changesMax) {
    for (const segment of segments) if (segment !== current) segment.close();
    return null;
  }
  const changes = segments.flatMap((one, at) => blocks[at]!.flatMap(({ first }) => one.drafts(first)));
  const [segment, ...later] = segments;
  const periods = later.flatMap((one) => one.takePeriodsAfter(-1));
  for (const one of later.reverse()) {
    one.close();
    removeSegment(one.file);
  }
  const lastId = (blocks[0]![0]?.first ?? limitId + 1) - 1;
  return { segment: segment!, segmentFirst: files[index]!.first, lastId, changes, periods };
}

interface Correction {
  readonly limitMs: number;
  /** The last time that is known to be right. */
  readonly fromMs: number;
  readonly nowMs: number;
}

export function correctedChange(change: ChangeDraft, { limitMs, fromMs }: Correction): ChangeDraft {
  const { atMs, sinceMs } = change;
  return {
    ...change,
    atMs: atMs > limitMs ? fromMs : atMs,
    sinceMs: sinceMs && (sinceMs > limitMs ? fromMs : sinceMs),
  };
}

/** The margins that the wrong clock caused are dropped, because the corrected times are closer. */
export function correctedPeriods(
  periods: readonly Period[],
  { limitMs, fromMs, nowMs }: Correction,
): Period[] {
  return periods.flatMap((period) => {
    const startsAhead = (period.fromMs ?? 0) > limitMs;
    const endsAhead = (period.toMs ?? 0) > limitMs;
    if (period.kind === 'clock' && (startsAhead || endsAhead)) return [];
    return { ...period, ...(startsAhead && { fromMs }), ...(endsAhead && { toMs: nowMs }) };
  });
}
