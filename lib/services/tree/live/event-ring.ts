import type { ZnodeEvent } from '@/lib/api/live';

/** An event and its position in the cluster's event sequence. Positions start at 1 and have no gaps. */
export interface RingEntry {
  readonly seq: number;
  readonly event: ZnodeEvent;
  /** Set on an event from `ChildDiffs`: the children that were added or removed. Never sent to a browser. */
  readonly changedChildren?: readonly string[];
}

/** A ring buffer of one cluster's newest events, for streams that resume. */
export class EventRing {
  private readonly entries: RingEntry[] = [];
  private start = 0;
  private last = 0;

  constructor(private readonly entriesMax: number) {}

  get lastSeq(): number {
    return this.last;
  }

  push(event: ZnodeEvent, changedChildren?: readonly string[]): RingEntry {
    this.last += 1;
    const entry = { seq: this.last, event, ...(changedChildren && { changedChildren }) };
    if (this.entries.length < this.entriesMax) this.entries.push(entry);
    else {
      this.entries[this.start] = entry;
      this.start = (this.start + 1) % this.entriesMax;
    }
    return entry;
  }

  /** Returns the events after `seq`, oldest first. `complete` is false if some were already evicted. */
  since(seq: number): { entries: RingEntry[]; complete: boolean } {
    const missed = this.last - seq;
    const kept = Math.min(missed, this.entries.length);
    const entries: RingEntry[] = [];
    for (let back = kept; back > 0; back -= 1) {
      const index = (this.start + this.entries.length - back) % this.entries.length;
      entries.push(this.entries[index]!);
    }
    return { entries, complete: missed <= kept };
  }
}
