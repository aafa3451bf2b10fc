import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { callSafely } from '@/lib/client/listeners';
import type { WatchOwner } from '@/lib/client/watch-registry';
import { waitFor } from './waiting';

/** `using` ends the subscription. */
export interface Subscription extends Disposable {
  end(): void;
}

/**
 * Calls `read` now, after each event on `path` and after each reconnection, and passes the result to the listener.
 * `read` must set the watch for the given owner. Transient errors are retried. Any other error ends the subscription,
 * and goes to `onFault`.
 */
export function follow<Value>(
  client: ZooKeeperClient,
  path: string,
  read: (owner: WatchOwner) => Promise<Value>,
  listener: (value: Value) => void,
  onFault: (error: unknown) => void = client.report,
): Subscription {
  const controller = new AbortController();
  waitFor<never>(
    client,
    path,
    async (owner) => {
      const value = await read(owner);
      if (!controller.signal.aborted) callSafely(listener, [value], client.report);
      return undefined;
    },
    { signal: controller.signal },
  ).catch((error: unknown) => {
    if (!controller.signal.aborted && !isConnectionFault(error, 'closed'))
      callSafely(onFault, [error], client.report);
  });
  const end = (): void => controller.abort(new Error('the subscription was ended'));
  return { end, [Symbol.dispose]: end };
}
