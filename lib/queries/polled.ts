import type { Query, QueryClient } from '@tanstack/react-query';

/** Treats all polled queries on screen as one, so that no page has to report its own. */

/** A request that takes longer leaves the page behind. */
const overdueMs = 15_000;

/** A paused query has the interval `false`. */
const polled = {
  type: 'active',
  predicate: ({ observers }: Query) => observers.some(({ options }) => options.refetchInterval !== undefined),
} as const;

export const refetchPolled = (client: QueryClient): Promise<void> => client.refetchQueries(polled);

/** Returns when the oldest polled data on screen arrived, or null if there is none. */
function oldestPolled(client: QueryClient, counts: (query: Query) => boolean): number | null {
  const times = client
    .getQueryCache()
    .findAll(polled)
    .filter((query) => query.state.data !== undefined && counts(query))
    .map(({ state }) => state.dataUpdatedAt);
  return times.length === 0 ? null : Math.min(...times);
}

/** The same for data that is not polled at present. */
export const pausedSince = (client: QueryClient): number | null =>
  oldestPolled(client, (query) =>
    query.observers.every(
      ({ options: { refetchInterval: every } }) => !(typeof every === 'function' ? every(query) : every),
    ),
  );

const firstSeen = new WeakMap<object, number>();

function isOverdue({ state, promise }: Query, now: number): boolean {
  if (state.fetchStatus === 'idle' || promise === undefined) return false;
  if (!firstSeen.has(promise)) firstSeen.set(promise, now);
  return now - firstSeen.get(promise)! > overdueMs;
}

/** The same for data whose refresh has failed or is overdue. Call it every second. */
export const staleSince = (client: QueryClient, now: number): number | null =>
  oldestPolled(client, (query) => query.state.status === 'error' || isOverdue(query, now));
