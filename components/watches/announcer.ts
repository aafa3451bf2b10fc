import type {
  SavedWatch,
  SavedWatchesResponse,
  WatchedChange,
  WatchedChangesQuery,
  WatchedChangesResponse,
} from '@/lib/api/saved-watches';
import { watchCovers } from '@/lib/api/watch-modes';
import { NoticePace } from './notice-pace';
import { hasNews } from './unread';

/** Writes have one toast and rate limit, and creations and deletions another, so busy locks never hide a changed setting. */
export type Topic = NonNullable<WatchedChangesQuery['only']>;

type Read = (query: WatchedChangesQuery) => Promise<WatchedChangesResponse>;
type Show = (change: WatchedChange, topic: Topic) => void;

const topics: readonly Topic[] = ['lifetimes', 'values'];
const limit = 20;

const isUnread = (watch: SavedWatch, change: WatchedChange): boolean =>
  change.id > watch.seen && watchCovers(watch, change);

/** Finds the changes to announce between successive lists, with one request for each list and topic. */
export class Announcer {
  private readonly pace = new NoticePace();
  private waiting: { readonly list: SavedWatchesResponse; readonly show: Show | null } | null = null;
  private isBusy = false;

  /** `handled` is the initial list. The changes up to its position are not announced. */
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
      const { list, show } = this.waiting;
      const before = this.handled;
      this.waiting = null;
      this.handled = list;
      if (show === null || list.position <= before.position || !list.watches.some(hasNews)) continue;
      // A failed request only loses the toast. The top bar still counts the change.
      const found = await Promise.all(
        topics.map((only) => this.find(only, before, list).catch(() => undefined)),
      );
      for (const [index, change] of found.entries()) if (change !== undefined) show(change, topics[index]!);
    }
    this.isBusy = false;
  }

  private async find(
    only: Topic,
    before: SavedWatchesResponse,
    list: SavedWatchesResponse,
  ): Promise<WatchedChange | undefined> {
    const watches = list.watches.filter(hasNews);
    const range = { after: before.position, before: list.position + 1 };
    const { changes } = await this.read({
      ...range,
      only,
      limit,
      ...(watches.length === 1 && { watch: watches[0]!.path }),
    });
    const due = watches
      .filter((watch) => changes.some((change) => isUnread(watch, change)))
      .filter(({ path }) => this.pace.admits(`${only} ${path}`, Date.now()));
    return changes.find((change) => due.some((watch) => isUnread(watch, change)));
  }
}
