/**
 * Limits the total output that clients have not read yet, so that slow readers cannot exhaust the server's memory.
 * Above the limit, the connections with the largest backlogs are dropped until the total fits.
 */

/** A connection, or anything else with pending output. */
export interface BacklogHolder {
  readonly unsent: number;
  /** Discards the backlog and closes the connection. */
  drop(reason: string): void;
}

/** An eviction visits all backlogs, so it makes room for more than the next reply. */
const keptShare = 15 / 16;

export class Backlogs {
  /** The last reported sizes. They may include bytes that have been sent since. */
  private readonly sizes = new Map<BacklogHolder, number>();
  private total = 0;

  constructor(private readonly bytesMax: number) {}

  /** Whether the total is so high that each connection should get a lower limit. */
  get isHigh(): boolean {
    return this.total > this.bytesMax / 2;
  }

  note(holder: BacklogHolder, bytes: number): void {
    const growth = bytes - (this.sizes.get(holder) ?? 0);
    this.total += growth;
    if (bytes === 0) this.sizes.delete(holder);
    else this.sizes.set(holder, bytes);
    if (growth > 0 && this.total > this.bytesMax) this.evict();
  }

  private evict(): void {
    this.recount();
    if (this.total <= this.bytesMax) return;
    for (const [holder, bytes] of [...this.sizes].sort(([, a], [, b]) => b - a)) {
      if (this.total <= this.bytesMax * keptShare) return;
      this.sizes.delete(holder);
      this.total -= bytes;
      holder.drop(
        `it has ${bytes} bytes unread, the most of any client, and the total exceeds unreadLimitInKb=${this.bytesMax >> 10}`,
      );
    }
  }

  private recount(): void {
    this.total = 0;
    for (const holder of this.sizes.keys()) {
      const { unsent } = holder;
      this.total += unsent;
      if (unsent === 0) this.sizes.delete(holder);
      else this.sizes.set(holder, unsent);
    }
  }
}
