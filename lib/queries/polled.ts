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

const firstSeen = new WeakMap<object, number>();

function isOverdue({ state, promise }: Query, now: number): boolean {
  if (state.fetchStatus === 'idle' || promise === undefined) return false;
  if (!firstSeen.has(promise)) firstSeen.set(promise, now);
  return now - firstSeen.get(promise)! > overdueMs;
}

/**
 * Returns when the oldest data on screen arrived whose refresh has failed or is overdue, or null if there is none.
 * Call it every second.
 */
export function staleSince(client: QueryClient, now: number): number | null {
  const times = client
    .getQueryCache()
    .findAll(polled)
    .filter(
      (query) => query.state.data !== undefined && (query.state.status === 'error' || isOverdue(query, now)),
    )
    .map(({ state }) => state.dataUpdatedAt);
  return times.length === 0 ? null : Math.min(...times);
}
