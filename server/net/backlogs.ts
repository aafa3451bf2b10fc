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

export class Backlogs {
  /** The last reported sizes. They may include bytes that have been sent since. */
  private readonly noted = new Map<BacklogHolder, number>();
  private total = 0;

  constructor(private readonly bytesMax: number) {}

  /** Whether the total is so high that each connection should get a lower limit. */
  get isCrowded(): boolean {
    return this.total > this.bytesMax / 2;
  }

  note(holder: BacklogHolder, bytes: number): void {
    this.total += bytes - (this.noted.get(holder) ?? 0);
    if (bytes === 0) this.noted.delete(holder);
    else this.noted.set(holder, bytes);
    if (this.total > this.bytesMax) this.relieve();
  }

  private relieve(): void {
    this.recount();
    while (this.total > this.bytesMax) {
      let most: BacklogHolder | null = null;
      let mostBytes = 0;
      for (const [holder, bytes] of this.noted) {
        if (bytes > mostBytes) [most, mostBytes] = [holder, bytes];
      }
      if (most === null) return;
      this.noted.delete(most);
      this.total -= mostBytes;
      most.drop(
        `it has ${mostBytes} bytes unread, the most of any client, and the total exceeds unreadLimitInKb=${this.bytesMax >> 10}`,
      );
    }
  }

  private recount(): void {
    this.total = 0;
    for (const holder of this.noted.keys()) {
      const { unsent } = holder;
      this.total += unsent;
      if (unsent === 0) this.noted.delete(holder);
      else this.noted.set(holder, unsent);
    }
  }
}
