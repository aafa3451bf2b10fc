import { countWithin } from '@/lib/services/core/databases/within-bytes';
import { withFirstChildren } from './expiring-parents';
import { beforeAllItems, type JobItem } from '../items/item';
import type { JobItems } from '../store/job-items';

/** Loads a job's pending changes ahead of the run, up to the next step, and divides them into chunks. */

/** One more than the largest chunk, so that its end can be checked against the item after it. */
const loadedMax = 1_001;
/** The limit for the values that a chunk writes, and that for the values that it reads. */
const chunkBytes = 4_000_000;

export class UpcomingItems {
  private loaded: JobItem[] = [];
  private lastSeq = beforeAllItems;

  constructor(
    private readonly items: JobItems,
    private readonly job: string,
  ) {}

  /** Call this if taken items are still pending, or the plan has new ones. */
  reset(): void {
    this.loaded = [];
    this.lastSeq = beforeAllItems;
  }

  /** If so, no step is next. */
  get isLoaded(): boolean {
    return this.loaded.length > 0;
  }

  first(): JobItem | undefined {
    this.load();
    return this.loaded[0];
  }

  /** Removes the next chunk: about `size` items with the same cluster and operation. Call `first` before. */
  take(size: number): JobItem[] {
    const { loaded } = this;
    const { op, cluster } = loaded[0]!;
    const reads = loaded.slice(0, size).map(({ args }) => ({ bytes: args.reads ?? 0 }));
    const fitting = countWithin(reads, chunkBytes);
    const end = loaded.findIndex((item, at) => at >= fitting || item.op !== op || item.cluster !== cluster);
    return loaded.splice(0, withFirstChildren(end < 0 ? loaded : loaded.slice(0, end), loaded).length);
  }

  /** Uses the time in which the members apply a transaction. */
  prefetch(): void {
    setImmediate(() => {
      try {
        this.load();
      } catch {
        // `first` tries again, and reports the error.
      }
    });
  }

  private load(): void {
    const count = loadedMax - this.loaded.length;
    const held = this.loaded.reduce((sum, { data }) => sum + (data?.byteLength ?? 0), 0);
    const bytes = chunkBytes - held;
    if (count === 0 || bytes <= 0) return;
    const more = this.items.next(this.job, count, bytes, this.lastSeq);
    this.lastSeq = more.at(-1)?.seq ?? this.lastSeq;
    this.loaded.push(...more);
  }
}
