import type { DroppedEvent, WatchTarget, ZnodeEvent } from '@/lib/api/live';
import type { StatView } from '@/lib/api/common';

/**
 * The feed's state: a bounded list of events, newest first, with gap rows for dropped events. New rows evict the oldest
 * ones. Pinned rows stay until they are unpinned.
 */

export const feedRowsMax = 2_000;
export const feedPinsMax = 100;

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
  readonly pinned: readonly FeedRow[];
  /** The number of rows evicted because the feed was full. */
  readonly evicted: number;
  /** While paused, the key of the newest row on screen. Newer rows are held back. */
  readonly pausedAt: number | null;
  readonly nextKey: number;
}

export const emptyFeed: FeedState = { rows: [], pinned: [], evicted: 0, pausedAt: null, nextKey: 1 };

export type FeedAction =
  | { readonly kind: 'event'; readonly event: ZnodeEvent }
  | { readonly kind: 'gap'; readonly gap: DroppedEvent; readonly at: number }
  | { readonly kind: 'pause' }
  | { readonly kind: 'resume' }
  | { readonly kind: 'clear' }
  | { readonly kind: 'pin'; readonly key: number }
  | { readonly kind: 'unpin'; readonly key: number };

export function reduceFeed(feed: FeedState, step: FeedAction, rowsMax = feedRowsMax): FeedState {
  switch (step.kind) {
    case 'event':
      return add(
        feed,
        { kind: 'event', key: feed.nextKey, event: step.event, before: statBefore(feed, step.event.path) },
        rowsMax,
      );
    case 'gap':
      return add(feed, { kind: 'gap', key: feed.nextKey, at: step.at, gap: step.gap }, rowsMax);
    case 'pause':
      return { ...feed, pausedAt: feed.nextKey - 1 };
    case 'resume':
      return { ...feed, pausedAt: null };
    case 'clear':
      return { ...feed, rows: [], evicted: 0 };
    case 'pin': {
      const row = feed.rows.find((candidate) => candidate.key === step.key);
      if (row === undefined || feed.pinned.some((pin) => pin.key === step.key)) return feed;
      return { ...feed, pinned: [row, ...feed.pinned].slice(0, feedPinsMax) };
    }
    case 'unpin':
      return { ...feed, pinned: feed.pinned.filter((row) => row.key !== step.key) };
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

/** Returns the rows that arrived before a pause and match the filter. Gaps pass every filter. */
export function shownRows(feed: FeedState, filter: string): { rows: FeedRow[]; waiting: number } {
  const upTo = feed.pausedAt;
  const present = upTo === null ? feed.rows : feed.rows.filter((row) => row.key <= upTo);
  const needle = filter.trim().toLowerCase();
  const rows = present.filter(
    (row) => row.kind === 'gap' || needle === '' || row.event.path.toLowerCase().includes(needle),
  );
  return { rows, waiting: feed.rows.length - present.length };
}

/** Whether one of the targets covers the path. Events about a znode's list of children have that znode's path. */
export function coveredBy(targets: readonly WatchTarget[], path: string): boolean {
  return targets.some((target) => {
    if (target.path === path) return true;
    if (target.mode === 'node') return false;
    return target.path === '/' || path.startsWith(`${target.path}/`);
  });
}

/** Events within this time are rendered as one batch, because there can be hundreds per second. */
const batchMs = 100;

/** Holds one feed and notifies its subscribers. Its owner dispatches the events. */
export class FeedStore {
  private feed: FeedState = emptyFeed;
  private pending: FeedAction[] = [];
  private timer: ReturnType<typeof setTimeout> | null = null;
  private readonly listeners = new Set<() => void>();

  constructor(private readonly rowsMax = feedRowsMax) {}

  readonly get = (): FeedState => this.feed;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Events and gaps are batched. A user action flushes the batch and is applied immediately. */
  readonly dispatch = (step: FeedAction): void => {
    this.pending.push(step);
    // Browsers throttle the timers of hidden tabs, so the queue needs a limit.
    const full = this.pending.length >= this.rowsMax;
    if ((step.kind === 'event' || step.kind === 'gap') && !full) {
      this.timer ??= setTimeout(() => this.flush(), batchMs);
      return;
    }
    this.flush();
  };

  private flush(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
    const pending = this.pending;
    this.pending = [];
    for (const step of pending) this.feed = reduceFeed(this.feed, step, this.rowsMax);
    for (const listener of this.listeners) listener();
  }
}
