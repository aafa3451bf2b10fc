import type {
  SavedWatch,
  SavedWatchesResponse,
  WatchedChange,
  WatchedChangesQuery,
  WatchedChangesResponse,
} from '@/lib/api/saved-watches';
import { watchCovers, watchLimits } from '@/lib/api/watch-modes';
import { NoticePace } from './notice-pace';

type Read = (query: WatchedChangesQuery) => Promise<WatchedChangesResponse>;
type Show = (change: WatchedChange) => void;

const limit = 20;

const isUnread = (watches: readonly SavedWatch[], change: WatchedChange): boolean =>
  watches.some((watch) => change.id > watch.seen && watchCovers(watch, change));

/** Finds the change to announce from the unread counts of successive lists, with at most one request for each list. */
export class Announcer {
  private readonly pace = new NoticePace();
  private waiting: { readonly list: SavedWatchesResponse; readonly show: Show | null } | null = null;
  private isBusy = false;
  /** A request may return a change that only the next list counts. */
  private shownId = 0;

  /** The changes that `handled` counts are not announced. */
  constructor(
    private handled: SavedWatchesResponse,
    private readonly read: Read,
  ) {}

  /** Without `show`, nobody would see an announcement, and the list's changes are skipped. */
  receive(list: SavedWatchesResponse, show: Show | null): void {
    this.waiting = { list, show };
    if (!this.isBusy) void this.run();
  }

  private async run(): Promise<void> {
    this.isBusy = true;
    while (this.waiting !== null) {
      const [{ list, show }, before] = [this.waiting, this.handled];
      [this.waiting, this.handled] = [null, list];
      // The history was deleted, and counts from the start again.
      if (list.position < before.position) this.shownId = 0;
      if (show === null || list.position <= before.position) continue;
      // After a failure, the count in the top bar remains.
      const change = await this.find(before, list).catch(() => undefined);
      if (change === undefined) continue;
      this.shownId = change.id;
      show(change);
    }
    this.isBusy = false;
  }

  private async find(
    before: SavedWatchesResponse,
    list: SavedWatchesResponse,
  ): Promise<WatchedChange | undefined> {
    const watches = list.watches.filter(({ isMuted, unread }) => !isMuted && unread > 0);
    const hasGrown = ({ path, seen, unread }: SavedWatch): boolean => {
      const old = before.watches.find((watch) => watch.path === path);
      return old === undefined || seen !== old.seen || unread > old.unread;
    };
    const isDue = ({ path }: SavedWatch): boolean => this.pace.admits(path, Date.now());
    const newest = async (watch?: string): Promise<WatchedChange[]> => {
      const { changes } = await this.read({ watch, after: before.position, limit });
      return changes.filter(({ id, kind }) => id > this.shownId && kind !== 'gap');
    };
    const [grown] = watches.filter(hasGrown).filter(isDue);
    if (grown !== undefined) return (await newest(grown.path)).find((change) => isUnread([grown], change));
    // A count at its limit does not show further changes.
    const full = watches.filter((watch) => watch.unread >= watchLimits.unread && !hasGrown(watch));
    if (full.length === 0) return undefined;
    const changes = await newest();
    const due = full.filter((watch) => changes.some((change) => isUnread([watch], change))).filter(isDue);
    return changes.find((change) => isUnread(due, change));
  }
}
