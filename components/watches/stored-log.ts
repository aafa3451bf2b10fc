import type { DroppedEvent } from '@/lib/api/live';
import { watchCovers, type WatchFilter } from '@/lib/api/watch-modes';
import type { ValuePreview } from '@/lib/data/formats/change-preview';
import { browserStore } from '@/lib/queries/browser-store';

/** The changes that earlier releases stored in the browser, newest first. Nothing is added to them. */

export interface StoredEntry {
  readonly id: number;
  readonly kind: 'create' | 'delete' | 'set' | 'acl' | 'children' | 'gap';
  /** Empty for a gap of several subtrees. */
  readonly path: string;
  readonly at: number;
  readonly repeats: number;
  readonly by: 'you' | 'console' | null;
  readonly preview?: ValuePreview;
  readonly hasOld?: boolean;
  readonly omitted?: 'masked' | 'noAuth' | 'tooLarge' | 'unread';
  /** The number of versions just before the new value that were never read. */
  readonly skipped?: number;
  readonly children?: { readonly from?: number; readonly to: number };
  readonly gap?: { readonly reason: DroppedEvent['reason'] | 'away'; readonly ms?: number };
  /** Found by a comparison after an interruption. */
  readonly isLate?: boolean;
  /** The entry also represents other znodes: siblings of its path, or descendants. */
  readonly group?: 'siblings' | 'subtree';
}

export const noEntries: readonly StoredEntry[] = [];

export function parseStoredLog(text: string | null): readonly StoredEntry[] {
  try {
    const { entries } = JSON.parse(text ?? '') as { readonly entries: readonly StoredEntry[] };
    return entries.every(({ path, at }) => typeof path === 'string' && Number.isFinite(at))
      ? entries
      : noEntries;
  } catch {
    return noEntries;
  }
}

export const storedLog = browserStore('watch-log', parseStoredLog);

function isCovered(watch: WatchFilter, entry: StoredEntry): boolean {
  if (entry.kind === 'gap' && entry.path === '') return watch.mode === 'subtree';
  return watchCovers(watch, entry) && (entry.kind !== 'children' || watch.mode !== 'value');
}

/** Returns the entries of these watches, as far as the user's present roles show them. */
export function visibleEntries(
  entries: readonly StoredEntry[],
  watches: readonly WatchFilter[],
  visibility: { readonly sees: (path: string) => boolean; readonly showsName: (path: string) => boolean },
): StoredEntry[] {
  return entries
    .filter(({ path }) => path === '' || visibility.showsName(path))
    .filter((entry) => watches.some((watch) => isCovered(watch, entry)))
    .map((entry) =>
      entry.preview === undefined || visibility.sees(entry.path)
        ? entry
        : { ...entry, preview: undefined, omitted: 'noAuth' },
    );
}
