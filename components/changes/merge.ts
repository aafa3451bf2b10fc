import { kindOfEvent, madeItem, type ChangeItem } from '@/components/change-row/change-item';
import type { ChangeRow } from '@/lib/api/changes';
import type { ZnodeEvent } from '@/lib/api/live';
import { minuteMs } from '@/lib/base/duration';
import { groupBy } from '@/lib/base/group-by';
import { pathShows } from '@/lib/api/shown-path';
import { isDescendant } from '@/lib/protocol/path';
import type { FeedRow } from '@/lib/queries/live-feed';

/**
 * Merges the journal with watch events, which show other clients' changes while the recorder is off. Events for this
 * console's own changes are dropped, because the journal has them with author and reason. So are those that a user's watch
 * has recorded with their values.
 */

export const authorFilters = ['all', 'console', 'others'] as const;
export type AuthorFilter = (typeof authorFilters)[number];

/** Applies to watch events. */
export interface ItemFilter {
  /** Only this znode, and with `below` its subtree. */
  readonly path: string | null;
  readonly below: boolean;
  /** The searched text. */
  readonly text: string;
  readonly by: AuthorFilter;
  readonly kinds: 'create' | 'set' | 'acl' | 'delete' | null;
  /** Subtrees to omit. */
  readonly hide: readonly string[];
  readonly ephemerals: boolean;
}

export interface ChangeSources {
  /** Newest first. The server has applied all filters. */
  readonly changes: readonly ChangeRow[];
  /** Whether the journal has older changes. */
  readonly hasOlder: boolean;
  /** Newest first. */
  readonly feed: readonly FeedRow[];
}

/** Returns the items, newest first. If the journal has more pages, older watch events are omitted to avoid a gap. */
export function mergeChanges({ changes, hasOlder, feed }: ChangeSources, filter: ItemFilter): ChangeItem[] {
  const end = hasOlder ? (changes.at(-1)?.at ?? -Infinity) : -Infinity;
  const recorded = groupBy(
    changes.filter((change) => change.recorded),
    ({ path }) => path,
  );
  const isListed = (row: FeedRow): boolean =>
    row.kind === 'event' &&
    recorded.get(row.event.path)?.some((change) => includes(change, row.event)) === true;
  const seen =
    filter.by === 'console'
      ? []
      : feed.filter((row) => timeOf(row) >= end && isWanted(row, filter) && !isListed(row));
  const items: ChangeItem[] = [];
  let next = 0;
  for (const row of seen) {
    while (next < changes.length && changes[next]!.at > timeOf(row)) items.push(madeItem(changes[next++]!));
    items.push(seenItem(row));
  }
  for (; next < changes.length; next += 1) items.push(madeItem(changes[next]!));
  return items;
}

/** An event can reach the page this long after a user's watch has read its change. */
const eventLagMs = 2_000;

function includes({ kind, zxid, at, recorded }: ChangeRow, event: ZnodeEvent): boolean {
  const { since = null, thinned = 0 } = recorded ?? {};
  const isSameKind = kind === kindOfEvent[event.kind];
  if (isSameKind && event.zxid !== null && zxid === event.zxid) return true;
  if (since === null && thinned === 0) return false;
  return (isSameKind || thinned > 0) && (since ?? at - minuteMs) <= event.at && event.at <= at + eventLagMs;
}

function seenItem(row: FeedRow): ChangeItem {
  const key = `seen ${String(row.key)}`;
  return row.kind === 'gap'
    ? { kind: 'gap', key, at: row.at, row }
    : { kind: 'seen', key, at: row.event.at, row };
}

const timeOf = (row: FeedRow): number => (row.kind === 'gap' ? row.at : row.event.at);

/** A gap passes every filter, because the missing events may have matched. */
function isWanted(row: FeedRow, filter: ItemFilter): boolean {
  if (row.kind === 'gap') return true;
  const { path, own, kind } = row.event;
  if (filter.kinds !== null && kindOfEvent[kind] !== filter.kinds) return false;
  const owner = (row.event.stat ?? row.before)?.ephemeralOwner ?? '0x0';
  if (!filter.ephemerals && owner !== '0x0') return false;
  if (filter.hide.some((root) => matchesPath(path, { path: root, below: true }))) return false;
  return !own && matchesPath(path, filter) && hasText(path, filter);
}

function matchesPath(path: string, filter: Pick<ItemFilter, 'path' | 'below'>): boolean {
  if (filter.path === null || path === filter.path) return true;
  return filter.below && isDescendant(path, filter.path);
}

/** Watch events are in no history, so the server cannot search them. They have a path, but no value. */
function hasText(path: string, { text }: ItemFilter): boolean {
  const wanted = text.trim().toLowerCase();
  return wanted === '' || pathShows(path, wanted);
}
