import type { QueryClient } from '@tanstack/react-query';
import type { ZnodeEvent } from '@/lib/api/live';
import { consoleTime } from '@/lib/base/console-clock';
import { watchKey, type LiveClient, type LiveMessage } from '@/lib/queries/live-client';
import { watchReads } from '@/lib/queries/live-reads';
import { logStore, LogWriter, seenStore } from './log-store';
import { TabLease } from './tab-lease';
import { Tracker } from './tracker';
import { watchListStore } from './use-watch-list';
import { targetOf, type Watch } from './watch-list';
import { withinWatches } from './watch-log';

/** Connects the user's watches to this tab's stream. Every tab listens, so that any of them can take over. */

const recentMax = 200;
/** An event from this console is the user's own if the tab sent a change of that znode within this time. */
const ownEditMs = 10_000;

export class WatchRunner {
  private readonly writer: LogWriter;
  private readonly tracker: Tracker;
  private readonly lease: TabLease;
  private watches: readonly Watch[] = [];
  private unwatch: (() => void) | undefined;
  /** Events that another tab should handle. It may leave before it gets them. */
  private recent: ZnodeEvent[] = [];

  constructor(
    cluster: string,
    private readonly owner: string,
    private readonly client: LiveClient,
    queries: QueryClient,
  ) {
    this.writer = new LogWriter(owner);
    this.tracker = new Tracker({
      reads: watchReads(cluster),
      log: this.writer.read,
      update: this.writer.update,
      seen: () => seenStore.read(owner),
      now: () => consoleTime(Date.now()),
      isMine: (path) => hasJustChanged(queries, path),
    });
    this.lease = new TabLease(owner, {
      gained: (awayMs) => this.takeOver(awayMs),
      lost: () => {
        this.tracker.stop();
        this.writer.save();
      },
      needed: (isNeeded) => client.keepAwake(isNeeded),
    });
  }

  /** Whether this is the tab that writes the log. */
  get isWriting(): boolean {
    return this.lease.isHeld;
  }

  /** Runs the watches until the returned function is called. */
  start(): () => void {
    const { client, owner } = this;
    const stops = [
      client.subscribe((message) => this.receive(message)),
      client.onState(() => this.refresh()),
      watchListStore.subscribe(() => this.refresh()),
      this.lease.start(),
    ];
    this.refresh();
    return () => {
      for (const stop of stops) stop();
      this.unwatch?.();
      this.watches = [];
      if (watchListStore.read(owner).length === 0)
        logStore.write(owner, JSON.stringify(withinWatches(logStore.read(owner), [])));
    };
  }

  private refresh(): void {
    const watches = watchListStore.read(this.owner);
    if (watches !== this.watches) {
      this.watches = watches;
      this.unwatch?.();
      this.unwatch = this.client.watch(watches.map(targetOf));
    }
    const states = this.client.getState().watches;
    const stateOf = (watch: Watch) => states.get(watchKey(targetOf(watch)));
    this.tracker.setWatches(
      watches,
      watches.filter((watch) => stateOf(watch)?.active === true),
    );
    this.lease.setReady(watches.some((watch) => stateOf(watch) !== undefined));
  }

  private receive(message: LiveMessage): void {
    if (message.kind === 'dropped') this.tracker.missed({ reason: message.event.reason });
    if (message.kind !== 'znode') return;
    if (this.lease.isHeld) return this.tracker.receive(message.event);
    this.tracker.skip(message.event.path);
    this.recent = [...this.recent.slice(1 - recentMax), message.event];
  }

  private takeOver(awayMs: number | null): void {
    const { through } = this.writer.read();
    this.tracker.start();
    if (awayMs !== null) this.tracker.missed({ reason: 'away', ms: awayMs });
    for (const event of this.recent) if (event.at > through) this.tracker.receive(event);
    this.recent = [];
  }
}

function hasJustChanged(queries: QueryClient, path: string): boolean {
  return queries
    .getMutationCache()
    .getAll()
    .some(
      ({ state }) =>
        state.status !== 'error' &&
        Date.now() - state.submittedAt < ownEditMs &&
        (state.variables as { readonly path?: unknown } | undefined)?.path === path,
    );
}
