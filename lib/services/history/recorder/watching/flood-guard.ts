import { minuteMs } from '@/lib/base/duration';
import type { ReportedZnodes } from './reported';
import type { Root, Roots } from './roots';

/**
 * Limits what users' watches cost together. A watch whose znodes change faster than they may be read is set aside, and
 * compared later, so that it does not delay the others. Times are monotonic. Pure.
 */

/** In the long run, one znode is read in this time. After a quiet time, reads can be ahead by the credit. */
const readMs = 1;
const creditMs = 20_000;
/** The number of waiting znodes from which a watch is set aside: with credit, and without. */
const burstMax = 8_000;
const backlogMax = 1_000;
/** A single flood, such as an import, is compared soon. */
const firstRestMs = 2_000;
const restMs = minuteMs;
const floodMs = 5 * minuteMs;

export class FloodGuard {
  private spentMs = -Infinity;
  /** A search reads the whole queue, so one that found nothing is not repeated for each event. */
  private triedAtSize = 0;
  /** When each root that is set aside is due for its comparison. */
  private readonly dueAt = new WeakMap<Root, number>();

  constructor(
    private readonly roots: Roots,
    private readonly waiting: ReportedZnodes,
  ) {}

  mayRead(atMs: number): boolean {
    return this.spentMs - creditMs <= atMs;
  }

  /** The recorder's own subtrees have the pace of all background reads. */
  private isLimited(path: string): boolean {
    return !this.roots.covering(path).some(({ isUnlimited }) => isUnlimited);
  }

  charge(paths: readonly string[], atMs: number): void {
    this.spentMs =
      Math.max(this.spentMs, atMs) + paths.filter((path) => this.isLimited(path)).length * readMs;
  }

  /** Since when some root has not been followed, by the console's clock. */
  get lapsedMs(): number {
    return Math.min(...this.roots.all.map(({ lapse }) => lapse?.fromMs ?? Infinity));
  }

  /** A one-time watch is set again only by a read, so its event always counts. */
  ignores(path: string): boolean {
    const covering = this.roots.covering(path);
    return (
      covering.length > 0 &&
      covering.every((root) => root.lapse !== null) &&
      this.roots.hasRecursiveWatch(path)
    );
  }

  /** Sets the root with the most waiting znodes aside if there are too many. Returns whether it did. */
  relieve(lapseOf: () => NonNullable<Root['lapse']>, atMs: number): boolean {
    const { roots, waiting } = this;
    if (waiting.size <= (this.mayRead(atMs - backlogMax * readMs) ? burstMax : backlogMax)) return false;
    if (Math.abs(waiting.size - this.triedAtSize) < backlogMax / 2) return false;
    this.triedAtSize = waiting.size;
    const candidates = roots.all.filter((root) => root.isLoaded && root.lapse === null && root.isRecursive);
    if (candidates.length === 0) return false;
    const paths = waiting.next(Infinity, Infinity).filter((path) => this.isLimited(path));
    const counts = new Map(candidates.map((root) => [root, 0]));
    for (const path of paths)
      for (const root of roots.covering(path)) if (counts.has(root)) counts.set(root, counts.get(root)! + 1);
    const [root, count] = [...counts].reduce((most, one) => (one[1] > most[1] ? one : most));
    if (count < backlogMax / 2) return false;
    this.triedAtSize = 0;
    root.lapse = lapseOf();
    this.dueAt.set(
      root,
      atMs + (atMs - (this.dueAt.get(root) ?? -Infinity) < floodMs ? restMs : firstRestMs),
    );
    for (const path of paths) if (this.ignores(path)) waiting.take(path);
    return true;
  }

  isDue(root: Root, atMs: number): boolean {
    return root.lapse !== null && (this.dueAt.get(root) ?? 0) <= atMs;
  }
}
