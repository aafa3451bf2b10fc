import { api } from './api';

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
