import { ignoredPatterns } from '@/lib/api/ignored-paths';
import type { WriteAccessors } from '@/lib/api/merged-writes';
import { watchCovers, type WatchFilter } from '@/lib/api/watch-modes';
import type { StoredChange } from '@/lib/data/history/changes';
import type { HistoryRoot, ReadChange } from '@/lib/data/history/reader';
import { joinPath } from '@/lib/protocol/path';

/** Which recorded changes a watch reports. Pure. */

const depths = { value: 0, children: 1, node: 1, subtree: Infinity } as const;

export const rootOf = ({ path, mode, ignored = [] }: WatchFilter): HistoryRoot => ({
  path,
  depth: depths[mode],
  ignored: ignoredPatterns(path, ignored),
});

/** Equal for all watches that report the same changes. */
export const filterKey = ({ path, mode, ignored = [] }: WatchFilter): string =>
  [`${mode} ${path}`, ...ignored].join('\0');

/** `path` is the change's path, relative to the chroot. */
export function reports(watch: WatchFilter, { kind, thinned, before }: StoredChange, path: string): boolean {
  if (kind !== 'gap') return watchCovers(watch, { kind, path });
  // The names of missed children are unknown, so only a pattern for all children ignores them. No other pattern matches NUL.
  if (thinned > 0) return watchCovers(watch, { kind: 'create', path: joinPath(path, '\0') });
  return (
    path === '/' || (before === null ? path === watch.path : watchCovers(watch, { kind: 'create', path }))
  );
}

export const recordedWrites: WriteAccessors<ReadChange> = {
  factsOf: ({ kind, path, atMs, thinned, after }) => ({
    kind,
    path,
    atMs,
    merged: thinned,
    version: after?.stat.version,
  }),
  withMerged: (change, thinned) => ({ ...change, thinned }),
};
