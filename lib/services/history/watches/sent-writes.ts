import { LRUCache } from 'lru-cache';
import { writesBetween, type WriteFacts } from '@/lib/api/merged-writes';

const znodesMax = 1_000;

/** The last write that a stream has sent for each znode, so that it counts no write twice and loses none. */
export class SentWrites {
  private readonly last = new LRUCache<string, WriteFacts>({ max: znodesMax });

  /** Returns the number of changes just before this one that were not sent. */
  add(change: WriteFacts): number {
    const { kind, path } = change;
    const earlier = this.last.get(path);
    if (kind === 'gap') this.last.clear();
    else if (kind === 'set') this.last.set(path, change);
    else this.last.delete(path);
    return kind === 'set' && earlier !== undefined ? writesBetween(earlier, change) : change.merged;
  }

  /** Leaves a write out. The next one counts it. */
  skip(write: WriteFacts): void {
    const merged = this.add(write);
    if (write.version !== undefined)
      this.last.set(write.path, { ...write, version: write.version - merged - 1 });
  }
}
