import type { Stat } from '@/lib/protocol/data';
import { toleranceMs } from '@/lib/data/history/leader-clock';
import type { HistoryReader, ReadChange } from '@/lib/data/history/reader';
import type { Coverage } from '../recorder/coverage';

/**
 * Finds the state of a znode from before a time in which watches recorded other znodes only. Release 0.7.0 left such
 * times in a recorder's history. The changes in them are unknown, so the present cannot simply be rewound.
 */
export class Interruptions {
  private readonly gaps: readonly ReadChange[];

  constructor(
    private readonly history: HistoryReader,
    private readonly coverage: Coverage,
    private readonly atMs: number,
  ) {
    this.gaps = coverage.isWatchedWithin(0, Infinity) ? history.uncomparedGaps() : [];
  }

  /** Whether watches began or ended at this gap. Others may lead to another tree. */
  readonly bridges = ({ sinceMs, atMs }: ReadChange): boolean =>
    this.coverage.isWatchedWithin(sinceMs ?? atMs, atMs) &&
    this.history.periods('replaced', [String(atMs)]).length === 0;

  /** Whether all changes of the znode were recorded between these times. */
  isRecorded(path: string, fromMs: number, toMs = Infinity): boolean {
    const isWithin = ({ sinceMs, atMs }: ReadChange): boolean => fromMs <= atMs && (sinceMs ?? atMs) < toMs;
    return this.coverage.of(path, fromMs, toMs) === 'all' && !this.gaps.some(isWithin);
  }

  /** Whether a later state already had its value at the point in time. */
  isOlder({ mtime }: Stat): boolean {
    const marginMs = toleranceMs + this.coverage.marginAt(this.atMs);
    return Number(mtime) + (this.history.end?.offsetMs ?? 0) + marginMs < this.atMs;
  }

  /** Returns the znode's last change before the point in time, reversed so that `before` is the state that it left. */
  stateLeft(path: string): ReadChange | null {
    for (const batch of this.history.find({ path, untilMs: this.atMs })) {
      const last = batch.find(({ kind }) => kind !== 'gap');
      if (last === undefined && !batch.isDamaged) continue;
      if (last === undefined || !this.isRecorded(path, last.atMs, this.atMs)) return null;
      return {
        ...last,
        before: last.after,
        images: () => ({ before: last.images().after, after: undefined }),
      };
    }
    return null;
  }
}
