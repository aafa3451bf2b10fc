import type { Query, QueryClient } from '@tanstack/react-query';
import { isApiError } from '@/lib/api/errors';
import { api } from './api';
import { ConsoleUnreachableError } from './fetcher';

/** Recovers the requests of a page whose stream was silent. */

/** Over HTTP/1.1, a browser has six connections to a host, and the stream had one of them. */
const idleConnectionsMax = 5;
const timeoutMs = 3_000;

/**
 * A tunnel that stalls the stream also stalls the browser's idle connections, and each would hold up one request until
 * its timeout. A browser closes a connection whose request is aborted, so this occupies them all with brief requests.
 */
export function closeStalledConnections(): void {
  for (let sent = 0; sent < idleConnectionsMax; sent += 1)
    api('GET health', { timeoutMs }).catch(() => undefined);
}

const mayBeStalled = ({ state: { fetchStatus, error } }: Query): boolean =>
  fetchStatus === 'fetching' || isApiError(error, 'TIMEOUT') || error instanceof ConsoleUnreachableError;

/** Otherwise each would wait for its timeout or its next poll, and the page would stay stale until then. */
export async function repeatStalledQueries(client: QueryClient): Promise<void> {
  const stalled = new Set(client.getQueryCache().findAll({ type: 'active', predicate: mayBeStalled }));
  const filters = { predicate: (query: Query) => stalled.has(query) };
  // A refetch alone would not replace the first request of a query.
  await client.cancelQueries(filters);
  await client.refetchQueries(filters);
}
