import { clock } from '@/lib/config/clock';
import { waitAtMost } from '@/lib/config/wait-at-most';

/** A stale-while-revalidate cache: returns the last known value, and starts a refresh if it is old. */
interface Known<T> {
  readonly at: number;
  readonly value: T;
}

/** How long to wait for a refresh if a stale value is available. */
const refreshWaitMs = 300;

export class LastKnown<T> {
  private readonly known = new Map<string, Known<T>>();
  private readonly reading = new Map<string, Promise<void>>();

  /** `onFailure` derives a value from the previous one when a refresh fails. */
  constructor(
    private readonly everyMs: number,
    private readonly onFailure: (before: T | null) => T,
  ) {}

  forget(key: string): void {
    this.known.delete(key);
  }

  last(key: string): T | null {
    return this.known.get(key)?.value ?? null;
  }

  /** Waits at most `waitMs` for the first value, and returns null if it has not arrived by then. */
  async get(key: string, waitMs: number, read: () => Promise<T>): Promise<T | null> {
    const last = this.known.get(key);
    if (last !== undefined && Math.abs(clock.now() - last.at) < this.everyMs) return last.value;
    let round = this.reading.get(key);
    if (round === undefined) {
      const store = (value: T) => void this.known.set(key, { at: clock.now(), value });
      round = read()
        .then(store)
        .catch(() => store(this.onFailure(last?.value ?? null)))
        .finally(() => this.reading.delete(key));
      this.reading.set(key, round);
    }
    const longest = last === undefined ? waitMs : Math.min(refreshWaitMs, waitMs);
    await waitAtMost(longest, round);
    return this.known.get(key)?.value ?? null;
  }
}
