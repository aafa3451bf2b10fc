import type { DroppedEvent, WatchTarget, ZnodeEvent } from '@/lib/api/live';
import type { StatView } from '@/lib/api/common';
import { Store } from '@/lib/base/store';
import { isWithin } from '@/lib/protocol/path';

/** A page's live feed: a bounded list of events, newest first, with gap rows for dropped events. */

export interface EventRow {
  readonly kind: 'event';
  readonly key: number;
  readonly event: ZnodeEvent;
  /** The Stat of the previous event for this path, so that the row can show what changed. */
  readonly before: StatView | null;
}

/** Marks where the server dropped events. */
export interface GapRow {
  readonly kind: 'gap';
  readonly key: number;
  readonly at: number;
  readonly gap: DroppedEvent;
}

export type FeedRow = EventRow | GapRow;

export interface FeedState {
  /** Newest first. */
  readonly rows: readonly FeedRow[];
  /** The number of rows evicted because the feed was full. */
  readonly evicted: number;
  readonly nextKey: number;
}

export const emptyFeed: FeedState = { rows: [], evicted: 0, nextKey: 1 };

export type FeedAction =
  | { readonly kind: 'event'; readonly event: ZnodeEvent }
  | { readonly kind: 'gap'; readonly gap: DroppedEvent; readonly at: number };

export function reduceFeed(feed: FeedState, step: FeedAction, rowsMax: number): FeedState {
  switch (step.kind) {
    case 'event':
      return add(
        feed,
        { kind: 'event', key: feed.nextKey, event: step.event, before: statBefore(feed, step.event.path) },
        rowsMax,
      );
    case 'gap':
      return add(feed, { kind: 'gap', key: feed.nextKey, at: step.at, gap: step.gap }, rowsMax);
  }
}

function add(feed: FeedState, row: FeedRow, rowsMax: number): FeedState {
  const rows = [row, ...feed.rows];
  const over = Math.max(0, rows.length - rowsMax);
  rows.length -= over;
  return { ...feed, rows, evicted: feed.evicted + over, nextKey: feed.nextKey + 1 };
}

function statBefore(feed: FeedState, path: string): StatView | null {
  for (const row of feed.rows) if (row.kind === 'event' && row.event.path === path) return row.event.stat;
  return null;
}

/** Whether one of the targets covers the path. Events about a znode's list of children have that znode's path. */
export function coveredBy(targets: readonly WatchTarget[], path: string): boolean {
  return targets.some((target) =>
    target.mode === 'node' ? target.path === path : isWithin(path, target.path),
  );
}

/** Events within this time are rendered as one batch, because there can be hundreds per second. */
const batchMs = 100;

/** Holds one feed and notifies its subscribers. Its owner dispatches the events. */
export class FeedStore {
  private readonly feed = new Store(emptyFeed);
  private pending: FeedAction[] = [];
  private timer: ReturnType<typeof setTimeout> | null = null;

  constructor(private readonly rowsMax: number) {}

  readonly get = this.feed.get;
  readonly subscribe = this.feed.subscribe;

  readonly dispatch = (step: FeedAction): void => {
    this.pending.push(step);
    // Browsers throttle the timers of hidden tabs, so the queue needs a limit.
    if (this.pending.length >= this.rowsMax) this.flush();
    else this.timer ??= setTimeout(() => this.flush(), batchMs);
  };

  private flush(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
    const pending = this.pending;
    this.pending = [];
    this.feed.set(pending.reduce((feed, step) => reduceFeed(feed, step, this.rowsMax), this.get()));
  }
}
