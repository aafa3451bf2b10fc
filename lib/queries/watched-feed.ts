import { joinPages, writeRowsMax } from '@/lib/api/merged-writes';
import type { WatchedChange, WatchedChangesQuery, WatchedChangesResponse } from '@/lib/api/saved-watches';
import { Store } from '@/lib/base/store';

/** The loaded changes of a user's watches: an unbroken, bounded part of the history, newest first. */

export const feedPageSize = 100;
export const feedRowsMax = 400;
/** The console ends a slow search early. A read continues it this many times. */
const shortPagesMax = 5;

export interface WatchedRows {
  /** Null until the first page has arrived. */
  readonly changes: readonly WatchedChange[] | null;
  /** Every change up to this id has been looked at. */
  readonly position: number;
  /** The `before` of the next older page, or null at the end. */
  readonly next: number | null;
  readonly expiredBefore: number | null;
  /** The newest rows made room for older ones. */
  readonly lacksNewest: boolean;
  /** Changes may have arrived while the feed was held. */
  readonly isBehind: boolean;
  readonly isLoadingOlder: boolean;
  readonly error: unknown;
}

type Range = Partial<Pick<WatchedChangesQuery, 'before' | 'after' | 'limit'>>;

/** Sends one request at a time. Demands during a request are merged into one further request. */
export class WatchedFeed {
  private readonly rows = new Store<WatchedRows>({
    changes: null,
    position: 0,
    next: null,
    expiredBefore: null,
    lacksNewest: false,
    isBehind: false,
    isLoadingOlder: false,
    error: null,
  });
  private readonly wanted = new Set<'all' | 'newer' | 'older'>();
  private isBusy = false;
  private isHeld = false;
  /** No first page has arrived since the last reload, so the rows cannot be continued. */
  private isOutdated = true;

  constructor(private readonly request: (range: Range) => Promise<WatchedChangesResponse>) {}

  readonly get = this.rows.get;
  readonly subscribe = this.rows.subscribe;

  /** Starts again with the newest page, even while the feed is held. The old rows stay until it arrives. */
  readonly reload = (): void => this.want('all');

  readonly loadNewer = (): void => this.want('newer');

  readonly loadOlder = (): void => {
    this.update({ isLoadingOlder: true });
    this.want('older');
  };

  /** A held feed adds no new rows, and catches up when it is released. */
  hold(isHeld: boolean): void {
    this.isHeld = isHeld;
    if (!isHeld && this.get().isBehind) this.loadNewer();
  }

  private want(part: 'all' | 'newer' | 'older'): void {
    this.wanted.add(part);
    if (!this.isBusy) void this.run();
  }

  private async run(): Promise<void> {
    this.isBusy = true;
    while (this.wanted.size > 0) {
      try {
        if (this.wanted.delete('all') || this.isOutdated) await this.readAll();
        else if (this.wanted.delete('older')) await this.readOlder();
        else if (this.wanted.delete('newer')) await this.readNewer();
      } catch (error) {
        this.update({ error, isLoadingOlder: this.wanted.has('older') });
      }
    }
    this.isBusy = false;
  }

  private async readAll(): Promise<void> {
    this.wanted.clear();
    this.isOutdated = true;
    const page = await this.read({});
    this.isOutdated = false;
    this.update({ ...page, lacksNewest: false, isBehind: false, isLoadingOlder: false, error: null });
  }

  private async readNewer(): Promise<void> {
    const isStill = (): boolean => this.isHeld || this.get().lacksNewest;
    const page = isStill() ? null : await this.read({ after: this.get().position });
    if (page === null || isStill()) return this.update({ isBehind: true });
    // The history was deleted, and counts from the start again.
    if (page.position < this.get().position) return this.readAll();
    // The rows between the page and the loaded ones are missing, so those become older pages again.
    if (page.next !== null) return this.update({ ...page, isBehind: false, error: null });
    const known = this.get().changes!;
    const all =
      page.changes.length === 0
        ? known
        : joinPages(page.changes, withUndone(known, page.changes), writeRowsMax);
    const kept = all.length > feedRowsMax && {
      changes: all.slice(0, feedRowsMax),
      next: all[feedRowsMax]!.id + 1,
      expiredBefore: null,
    };
    this.update({ changes: all, ...kept, position: page.position, isBehind: false, error: null });
  }

  private async readOlder(): Promise<void> {
    const before = this.get().next;
    if (before === null) return this.update({ isLoadingOlder: false });
    const { changes, next, expiredBefore } = await this.read({ before });
    const all = joinPages(this.get().changes!, changes);
    this.update({
      changes: all.slice(-feedRowsMax),
      next,
      expiredBefore,
      lacksNewest: this.get().lacksNewest || all.length > feedRowsMax,
      isLoadingOlder: false,
      error: null,
    });
  }

  private async read(range: Range): Promise<WatchedChangesResponse> {
    let page = await this.request({ ...range, limit: feedPageSize });
    for (let count = 0; count < shortPagesMax; count += 1) {
      const limit = feedPageSize - page.changes.length;
      // New rows must reach the loaded ones. Any other page is shown as soon as it has a row.
      const isEnough = range.after === undefined ? page.changes.length > 0 : limit <= 0;
      if (page.next === null || isEnough) break;
      const more = await this.request({ ...range, before: page.next, limit });
      page = { ...more, position: page.position, changes: joinPages(page.changes, more.changes) };
    }
    return page;
  }

  private update(next: Partial<WatchedRows>): void {
    this.rows.set({ ...this.get(), ...next });
  }
}

/** Loaded rows are not read again, so they learn of their undo from the new ones. */
function withUndone(known: readonly WatchedChange[], added: readonly WatchedChange[]): WatchedChange[] {
  const undoneBy = new Map(added.map(({ id, undoes }) => [undoes, id]));
  return known.map((row) => (undoneBy.has(row.id) ? { ...row, undoneBy: undoneBy.get(row.id)! } : row));
}
