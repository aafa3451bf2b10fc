'use client';

import { consoleTime } from '@/lib/base/console-clock';
import { useQueryClient } from '@tanstack/react-query';
import {
  createContext,
  createElement,
  useContext,
  useEffect,
  useMemo,
  useState,
  useSyncExternalStore,
  type ReactNode,
} from 'react';
import type { WatchTarget } from '@/lib/api/live';
import { api, apiUrl } from './api';
import { ensureBrowserId } from './browser-name';
import { writeSession } from './clusters';
import { LiveClient, initialLiveState, watchKey, type LiveMessage, type LiveState } from './live-client';
import { FeedStore, coveredBy } from './live-feed';
import { LiveUpdates } from './live-updates';
import { loginGate } from './login-gate';
import { onValuesOutdated } from './outdated-values';
import { usePointInTime } from './point-in-time';
import { ReconnectRefetcher } from './reconnect-refetcher';
import { useRefreshEvery } from './refresh';
import { RowStats } from './row-stats';
import { closeStalledConnections } from './stalled-connections';

interface Live {
  readonly client: LiveClient;
  readonly rows: RowStats;
  /** Reads a znode's Stat, and refetches the znode if the cached one is stale. */
  readonly revalidate: (path: string) => void;
}

const LiveContext = createContext<Live | null>(null);

/** Keeps the cluster's stream open while mounted, and uses it to update queries, rows and the session state. */
export function LiveProvider({
  cluster,
  children,
}: {
  readonly cluster: string;
  readonly children?: ReactNode;
}) {
  const queryClient = useQueryClient();
  const [{ live, updates }] = useState(() => {
    const updates: LiveUpdates = new LiveUpdates(queryClient, cluster, () => rows);
    const rows = new RowStats(cluster, updates.reconcile);
    return { live: newLive(cluster, rows, updates), updates };
  });
  useEffect(() => {
    const { client } = live;
    const refetcher = new ReconnectRefetcher(queryClient, cluster);
    const stopRefetcher = refetcher.start();
    const unsubscribe = client.subscribe((message) => {
      updates.receive(message);
      if (message.kind === 'session') {
        writeSession(queryClient, cluster, message.session);
        refetcher.session(message.session);
      }
    });
    const onVisibility = (): void => client.setVisible(document.visibilityState === 'visible');
    document.addEventListener('visibilitychange', onVisibility);
    client.start();
    const offLogin = loginGate.onLogin(client.retry);
    return () => {
      offLogin();
      document.removeEventListener('visibilitychange', onVisibility);
      unsubscribe();
      stopRefetcher();
      client.stop();
    };
  }, [live, updates, queryClient, cluster]);
  useEffect(() => onValuesOutdated(live.rows.forgetValues), [live]);
  return createElement(LiveContext.Provider, { value: live }, children);
}

function newLive(cluster: string, rows: RowStats, updates: LiveUpdates): Live {
  const client = new LiveClient({
    eventsUrl: (lastEventId) =>
      apiUrl('GET clusters/[cluster]/events', {
        cluster,
        query: { lastEventId: lastEventId ?? undefined },
      }),
    setWatches: (stream, watches, statsOf) =>
      api('PUT clusters/[cluster]/events/[stream]', { cluster, stream, body: { watches, statsOf } }),
    open: (url) => {
      ensureBrowserId();
      return new EventSource(url);
    },
    onSilence: closeStalledConnections,
  });
  return {
    client,
    rows,
    revalidate: (path) => updates.receive({ kind: 'armed', targets: [{ path, mode: 'node' }] }),
  };
}

/** Adds the events that the targets cover to a feed. Gaps go to every feed that has targets. */
function addToFeed(feed: FeedStore, message: LiveMessage, targets: readonly WatchTarget[]): void {
  if (message.kind === 'znode' && coveredBy(targets, message.event.path)) {
    feed.dispatch({ kind: 'event', event: message.event });
  }
  if (message.kind === 'dropped' && targets.length > 0) {
    feed.dispatch({ kind: 'gap', gap: message.event, at: consoleTime(Date.now()) });
  }
}

export function useLive(): Live {
  const live = useContext(LiveContext);
  if (live === null) throw new Error('useLive must be used inside LiveProvider.');
  return live;
}

export function useLiveState(): LiveState {
  const { client } = useLive();
  return useSyncExternalStore(client.onState, client.getState, () => initialLiveState);
}

/** Watches the targets while mounted, unless the page shows a point in time. Pass a stable array. */
export function useWatches(targets: readonly WatchTarget[]): void {
  const { client } = useLive();
  const isLive = usePointInTime() === null;
  useEffect(
    () => (targets.length === 0 || !isLive ? undefined : client.watch(targets)),
    [client, targets, isLive],
  );
}

/** The poll interval for a znode on screen that has no active watch. */
export const fallbackPollMs = 5_000;

/** Watches the znode. Falls back to polling if the console's watch limit is reached or the stream is down. */
export function useLiveNode(path: string): void {
  useWatches(useMemo((): readonly WatchTarget[] => [{ path, mode: 'node' }], [path]));
  const { revalidate: recheck } = useLive();
  const { connection, watches } = useLiveState();
  const everyMs = useRefreshEvery(fallbackPollMs);
  const isPast = usePointInTime() !== null;
  const isWatched =
    isPast || connection === 'connecting' || watches.get(watchKey({ path, mode: 'node' }))?.active;
  useEffect(() => {
    if (isWatched === true || everyMs === false) return;
    const timer = setInterval(() => {
      if (document.visibilityState === 'visible') recheck(path);
    }, everyMs);
    return () => clearInterval(timer);
  }, [isWatched, everyMs, recheck, path]);
}

/** Returns a separate feed for the targets, which is reset when they change. It does not set watches. */
export function useFeed(targets: readonly WatchTarget[], rowsMax: number): FeedStore {
  const { client } = useLive();
  // oxlint-disable-next-line react/exhaustive-deps -- a new list of targets is a new feed
  const feed = useMemo(() => new FeedStore(rowsMax), [targets, rowsMax]);
  useEffect(() => client.subscribe((message) => addToFeed(feed, message, targets)), [client, feed, targets]);
  return feed;
}

export function useFeedState(feed: FeedStore) {
  return useSyncExternalStore(feed.subscribe, feed.get, feed.get);
}

/** Returns the store of row Stats, without rendering again when it changes. */
export function useRowStore(): RowStats {
  const live = useLive();
  return (usePointInTime() ?? live).rows;
}

/** Returns the store of row Stats, and a revision that increases with every change. */
export function useRowStats(): { rows: RowStats; revision: number } {
  const rows = useRowStore();
  return { rows, revision: useSyncExternalStore(rows.subscribe, rows.getRevision, () => 0) };
}
