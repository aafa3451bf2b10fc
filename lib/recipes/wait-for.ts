import type { ZooKeeperClient } from '@/lib/client/client';
import { ConnectionFault, isPassing } from '@/lib/client/faults';
import type { WatchOwner } from '@/lib/client/watch-registry';

/**
 * The basis of all recipes: waiting for a change without missing one, and resuming after a lost connection. A wait ends
 * when its condition is met, its signal is aborted, or the client is closed.
 */

export interface WaitOptions {
  /** Cancels the wait, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** The delay before a connected client retries. */
const repeatAfterMs = 100;

export function reasonOf(signal: AbortSignal): Error {
  return signal.reason instanceof Error ? signal.reason : new Error(String(signal.reason));
}

export const isAborted = (signal: AbortSignal | undefined): boolean => signal?.aborted === true;

export function throwIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted === true) throw reasonOf(signal);
}

const isAttached = ({ status }: ZooKeeperClient): boolean =>
  status.state === 'connected' || status.state === 'readOnly';

interface Wakeup extends Disposable {
  /** Resolves when the condition may have changed. Rejects if the wait is cancelled or the client is closed. */
  readonly happened: Promise<void>;
  /** Schedules a retry after a failure, if the client is connected. */
  repeatSoon(): void;
}

function nextWakeup(
  client: ZooKeeperClient,
  paths: readonly string[],
  signal: AbortSignal | undefined,
): Wakeup {
  const { promise: happened, resolve, reject } = Promise.withResolvers<void>();
  let timer: NodeJS.Timeout | undefined;
  const closed = (): void => reject(new ConnectionFault('closed', 'the session was closed'));
  const aborted = (): void => reject(reasonOf(signal!));
  const cleanups = [
    ...paths.map((path) =>
      client.subscriptions.onWatchWithin(path, (event) => {
        if (event.path === path) resolve();
      }),
    ),
    client.subscriptions.on('attached', () => resolve()),
    client.subscriptions.on('status', ({ state }) => {
      if (state === 'closed') closed();
    }),
  ];
  signal?.addEventListener('abort', aborted);
  if (isAborted(signal)) aborted();
  else if (client.status.state === 'closed') closed();
  // Avoids an unhandled rejection if the caller finishes without awaiting it.
  happened.catch(() => undefined);
  return {
    happened,
    repeatSoon() {
      if (isAttached(client)) timer = setTimeout(resolve, repeatAfterMs);
    },
    [Symbol.dispose]() {
      for (const off of cleanups) off();
      signal?.removeEventListener('abort', aborted);
      clearTimeout(timer);
    },
  };
}

/**
 * Calls `check` until it returns something other than undefined: now, after each event on the paths, and after each
 * reconnection. `check` must set the watch for the given owner (`getData(path, owner)`), so that no change is missed.
 * Remaining watches are removed at the end. Connection losses and timeouts are retried; other errors are thrown.
 */
export async function waitFor<Found>(
  client: ZooKeeperClient,
  paths: string | readonly string[],
  check: (owner: WatchOwner) => Promise<Found | undefined>,
  { signal }: WaitOptions = {},
): Promise<Found> {
  const watched = typeof paths === 'string' ? [paths] : paths;
  const owner: WatchOwner = {};
  try {
    for (;;) {
      throwIfAborted(signal);
      using wakeup = nextWakeup(client, watched, signal);
      const found = await Promise.race([orFault(() => check(owner)), endOf(wakeup)]);
      if (found === fault) wakeup.repeatSoon();
      else if (found !== undefined) return found;
      await wakeup.happened;
    }
  } finally {
    void client.releaseWatches(owner, watched);
  }
}

const fault = Symbol('a transient error');

async function orFault<Found>(check: () => Promise<Found>): Promise<Found | typeof fault> {
  try {
    return await check();
  } catch (error) {
    if (isPassing(error)) return fault;
    throw error;
  }
}

/** Rejects if the wakeup rejects, but never resolves, so that an event does not interrupt `check`. */
const endOf = (wakeup: Wakeup): Promise<never> =>
  wakeup.happened.then(() => new Promise<never>(() => undefined));

/** Retries a read until a member answers it. */
export function readWhenPossible<Found extends object>(
  client: ZooKeeperClient,
  read: () => Promise<Found>,
  options: WaitOptions = {},
): Promise<Found> {
  return waitFor(client, [], read, options);
}

/**
 * Waits before the retry of a transient failure: for a short delay if connected, otherwise for the next connection. The
 * delay prevents a busy loop.
 */
export async function untilWorthRepeating(
  client: ZooKeeperClient,
  { signal }: WaitOptions = {},
): Promise<void> {
  using wakeup = nextWakeup(client, [], signal);
  wakeup.repeatSoon();
  await wakeup.happened;
}

/** Resolves as soon as the client is connected. */
export async function untilAttached(client: ZooKeeperClient, options: WaitOptions = {}): Promise<void> {
  await waitFor(client, [], () => Promise.resolve(isAttached(client) ? true : undefined), options);
}
