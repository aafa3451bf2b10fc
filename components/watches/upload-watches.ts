import { ApiError, errorStatus } from '@/lib/api/errors';
import type { WatchScope } from '@/lib/api/watch-modes';
import type { WatchRequests, WatchUpdate } from '@/lib/queries/saved-watches';
import { newWatches } from './new-watches';
import type { BrowserWatch, UploadFailure } from './browser-watches';

/** Adds watches from a link or from browser storage to those in the console. */

const widerMode = (one: WatchScope, other: WatchScope): WatchScope =>
  one === other ? one : one === 'subtree' || other === 'subtree' ? 'subtree' : 'node';

/** Returns one update for each path that needs one. An existing watch is never narrowed, muted or unmuted. */
export function updatesFor(existing: readonly BrowserWatch[], added: readonly BrowserWatch[]): WatchUpdate[] {
  const modes = new Map(existing.map(({ path, mode }) => [path, mode]));
  const updates = new Map<string, WatchUpdate>();
  for (const { path, mode: wanted, isMuted } of added) {
    const known = modes.get(path);
    const mode = widerMode(known ?? wanted, wanted);
    if (mode === known) continue;
    modes.set(path, mode);
    const muting = known === undefined && isMuted === true && { isMuted };
    updates.set(path, { ...updates.get(path), path, mode, ...muting });
  }
  return [...updates.values()];
}

function failureOf(error: unknown): UploadFailure {
  const isRefusal =
    error instanceof ApiError && errorStatus[error.code] < 500 && errorStatus[error.code] !== 401;
  return {
    message: (error as Error).message,
    ...(error instanceof ApiError && { code: error.code }),
    isRefusal,
  };
}

/** Returns the failures by path, and never rejects. All other watches have been saved. */
export async function uploadWatches(
  cluster: string,
  requests: WatchRequests,
  watches: readonly BrowserWatch[],
): Promise<ReadonlyMap<string, UploadFailure>> {
  const failures = new Map<string, UploadFailure>();
  const fail = (failed: readonly { readonly path: string }[], failure: UploadFailure): void => {
    for (const { path } of failed) failures.set(path, failure);
  };
  const save = async (updates: readonly WatchUpdate[]): Promise<void> => {
    if (updates.length === 0) return;
    try {
      await requests.save(updates);
      for (const { path } of updates) newWatches.add(cluster, path);
    } catch (error) {
      const failure = failureOf(error);
      if (updates.length === 1 || !failure.isRefusal) return fail(updates, failure);
      // One refused watch fails the whole request. Halving finds it with few requests, each of which may take seconds.
      const half = Math.ceil(updates.length / 2);
      await save(updates.slice(0, half));
      await save(updates.slice(half));
    }
  };
  try {
    await save(updatesFor((await requests.read()).watches, watches));
  } catch (error) {
    fail(watches, failureOf(error));
  }
  return failures;
}
