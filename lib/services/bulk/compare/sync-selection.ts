import 'server-only';
import type { DifferenceRow } from '@/lib/api/comparisons';
import { ApiError } from '@/lib/api/errors';
import type { JobRequestOf } from '@/lib/api/jobs';
import { selectedSubtreeOf } from '@/lib/api/sync-paths';
import { missingSourceText } from '@/lib/data/compare/missing-roots';
import { isWithinAny } from '@/lib/data/subtree/roots';
import { parentPath } from '@/lib/protocol/path';
import type { Comparison } from './comparison';
import type { FoundList } from './found-list';
import { sideText } from './side';

type Selection = Pick<JobRequestOf<'bringOver'>, 'lists' | 'paths'>;

/** A mistyped left root lists the whole right side. Its deletion must be asked for by path. */
export function requireSource({ view: { left, right } }: Comparison, { lists }: Selection): void {
  if (left.isMissing && lists.includes('right'))
    throw new ApiError('BAD_REQUEST', missingSourceText(sideText(left), sideText(right)));
}

/** The differences to sync. A new znode includes its ancestors, and a deleted one includes its descendants. */
export class SelectedDifferences {
  private readonly lists: ReadonlySet<string>;
  private readonly paths = new Set<string>();
  private readonly subtrees = new Set<string>();
  private readonly ancestors = new Set<string>();

  constructor({ lists, paths }: Selection, found: FoundList) {
    this.lists = new Set(lists);
    for (const selector of paths) {
      const subtree = selectedSubtreeOf(selector);
      // A znode can have the name `**`.
      const path = subtree === null || found.find(selector) !== null ? selector : subtree;
      (path === selector ? this.paths : this.subtrees).add(path);
      for (let at = path; at !== '/' && !this.ancestors.has((at = parentPath(at)));) this.ancestors.add(at);
    }
  }

  has({ is, path }: DifferenceRow): boolean {
    if (this.lists.has(is) || this.paths.has(path) || isWithinAny(path, this.subtrees)) return true;
    return is === 'left' ? this.ancestors.has(path) : is === 'right' && isWithinAny(path, this.paths);
  }
}
