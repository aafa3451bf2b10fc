import type { History } from '@/lib/data/history/joined-history';
import { marginAt } from '@/lib/data/history/leader-clock';
import { watchedRoots, type Period } from '@/lib/data/history/periods';
import { isDescendant, isWithin } from '@/lib/protocol/path';
import { everywhere } from './unreadable';

/** Which znodes a history recorded at which times, and how precisely. Paths include the chroot. Pure. */

/** `way`: the znode is not recorded, but some of its descendants are. */
export type Covered = 'all' | 'way' | 'none';

export class Coverage {
  constructor(
    private readonly watches: readonly Period[],
    private readonly clocks: readonly Period[],
    private readonly unreadable: readonly Period[] = [],
  ) {}

  static of(history: History): Coverage {
    return new Coverage(history.periods('watch'), history.periods('clock'), history.periods('unreadable'));
  }

  /** Returns the possible error in the timestamps of changes around this time. */
  marginAt(atMs: number): number {
    return marginAt(this.clocks, atMs);
  }

  /** Whether watches could not read some children or descendants of the znode, at `fromMs` or later. */
  lacksUnreadable(path: string, scope: 'children' | 'below', fromMs: number): boolean {
    return this.unreadable.some(
      ({ key, toMs }) =>
        toMs! >= fromMs &&
        (key === everywhere || key === path || (scope === 'below' && isDescendant(key, path))),
    );
  }

  isWatchedAt(atMs: number): boolean {
    return this.isWatchedWithin(atMs, atMs);
  }

  isWatchedWithin(fromMs: number, toMs: number): boolean {
    return this.watches.some((one) => (one.fromMs ?? 0) <= toMs && fromMs <= (one.toMs ?? Infinity));
  }

  /** Returns the coverage from `fromMs` on. Without a time, only the recorded changes matter, so it is `all`. */
  of(path: string, fromMs: number | null, toMs = Infinity): Covered {
    let covered: Covered = 'all';
    for (const watch of this.watches) {
      if (fromMs === null || (watch.toMs ?? Infinity) < fromMs || (watch.fromMs ?? 0) > toMs) continue;
      const roots = watchedRoots(watch);
      if (roots.some((root) => isWithin(path, root))) continue;
      if (!roots.some((root) => isDescendant(root, path))) return 'none';
      covered = 'way';
    }
    return covered;
  }
}
