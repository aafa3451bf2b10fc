import { watchCovers, type WatchFilter } from '@/lib/api/watch-modes';
import { minuteMs } from '@/lib/base/duration';
import type { StoredChange } from '@/lib/data/history/changes';
import type { HistoryRoot } from '@/lib/data/history/reader';
import { joinPath } from '@/lib/protocol/path';

/** Which recorded changes a watch reports, and how those of a busy znode are merged. Pure. */

const depths = { value: 0, children: 1, node: 1, subtree: Infinity } as const;

export const rootOf = ({ path, mode }: WatchFilter): HistoryRoot => ({ path, depth: depths[mode] });

/** Equal for all watches that report the same changes. */
export const filterKey = ({ path, mode }: WatchFilter): string => `${mode} ${path}`;

/** `path` is the change's path, relative to the chroot. */
export function reports(watch: WatchFilter, { kind, thinned, before }: StoredChange, path: string): boolean {
  if (kind !== 'gap') return watchCovers(watch, { kind, path });
  if (thinned > 0) return watchCovers(watch, { kind: 'create', path: joinPath(path, 'child') });
  return (
    path === '/' || (before === null ? path === watch.path : watchCovers(watch, { kind: 'create', path }))
  );
}

/** Takes changes newest first. Of a znode's writes within a minute it keeps the newest, and counts the others. */
export class MergedWrites<Change extends StoredChange> {
  readonly kept: Change[] = [];
  private readonly runs = new Map<string, { readonly minute: number; count: number; index: number }>();

  constructor(private readonly writesMax: number) {}

  /** Counts the change in a later one. Returns false if it needs a row of its own. */
  merge({ kind, path, atMs, thinned }: Change): boolean {
    const run = this.runs.get(path);
    if (kind !== 'set' || run?.minute !== minuteOf(atMs) || run.count < this.writesMax) return false;
    const later = this.kept[run.index]!;
    this.kept[run.index] = { ...later, thinned: later.thinned + thinned + 1 };
    return true;
  }

  keep(change: Change): void {
    const { kind, path, atMs } = change;
    const [run, minute, index] = [this.runs.get(path), minuteOf(atMs), this.kept.push(change) - 1];
    if (kind === 'gap') this.runs.clear();
    else if (kind !== 'set') this.runs.delete(path);
    else this.runs.set(path, { minute, index, count: run?.minute === minute ? run.count + 1 : 1 });
  }
}

const minuteOf = (atMs: number): number => Math.floor(atMs / minuteMs);
