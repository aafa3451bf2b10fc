import type { WatchTarget } from '@/lib/api/live';

/** The paths that a user watches, with one mode for each. Every page loads this file, so it stays small. */

export const watchScopes = ['value', 'children', 'node', 'subtree'] as const;
/** `node` is the value and the children. Every scope includes the creation and deletion of the znode itself. */
export type WatchScope = (typeof watchScopes)[number];

export interface Watch {
  readonly path: string;
  readonly mode: WatchScope;
  /** Its changes are listed, but neither counted nor announced. */
  readonly isMuted?: boolean;
}

/** Half of a stream's limit, which the rows of the tree share. */
export const watchesMax = 100;

export const noWatches: readonly Watch[] = [];

export function parseWatches(text: string | null): readonly Watch[] {
  try {
    const stored = JSON.parse(text ?? '') as (Watch | null)[];
    return stored.filter(
      (watch): watch is Watch => typeof watch?.path === 'string' && watchScopes.includes(watch.mode),
    );
  } catch {
    return noWatches;
  }
}

/** Adds a watch or changes the one with this path. Returns null if the list is full. */
export function withWatch(watches: readonly Watch[], watch: Watch): readonly Watch[] | null {
  if (watches.some(({ path }) => path === watch.path))
    return watches.map((other) => (other.path === watch.path ? { ...other, ...watch } : other));
  return watches.length < watchesMax ? [...watches, watch] : null;
}

export const targetOf = ({ path, mode }: Watch): WatchTarget => ({
  path,
  mode: mode === 'subtree' ? 'subtree' : 'node',
});
