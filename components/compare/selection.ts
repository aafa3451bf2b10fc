import { subtreeSelector, selectedSubtreeOf } from '@/lib/api/sync-paths';
import type { DifferenceRow } from '@/lib/api/comparisons';
import { parentPath } from '@/lib/protocol/path';

/** A selection is the `paths` of the sync's request. */

export const selectorOf = ({ path, descendants }: DifferenceRow): string =>
  descendants === undefined ? path : subtreeSelector(path);

export const isSyncable = ({ is, isBelowIgnored }: DifferenceRow): boolean =>
  is !== 'unread' && !isBelowIgnored;

export function isBelowSelected(selector: string, selected: ReadonlySet<string>): boolean {
  for (let at = selectedSubtreeOf(selector) ?? selector; at !== '/';)
    if (selected.has(subtreeSelector((at = parentPath(at))))) return true;
  return false;
}
