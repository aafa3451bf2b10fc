import type { StatView } from '@/lib/api/common';
import { valuePreview } from '@/lib/data/values/change-preview';
import { joinPath } from '@/lib/protocol/path';
import type { Author, Mark, Omission, WatchChange } from './watch-log';

/**
 * Turns two states of a znode into changes. Events carry no values, and a read may be ahead of them or skip some. So
 * only the version numbers decide how many changes there were, and whether an old value is the previous one.
 */

/** The events of one znode that wait for a read. */
export interface Notice {
  readonly isCreated: boolean;
  /** The number of changes after the creation. */
  readonly count: number;
  readonly at: number;
  readonly by: Author;
  /** From the newest event. */
  readonly stat: StatView | null;
}

export function mergeNotices(first: Notice | undefined, next: Notice): Notice {
  if (first === undefined) return next;
  const mixed = first.by === null || next.by === null ? null : 'console';
  return {
    ...next,
    isCreated: first.isCreated || next.isCreated,
    count: first.count + next.count,
    by: first.by === next.by ? next.by : mixed,
  };
}

export interface ValueState {
  readonly stat: StatView;
  /** The bytes, or why they are not known. */
  readonly value: Uint8Array | null | Omission;
}

/** The creation time distinguishes znodes of an ensemble that was replaced and counts the same zxids again. */
export const idOf = (stat: StatView): string => `${stat.czxid}@${stat.ctime}`;

function shown(value: ValueState['value'], before?: Uint8Array | null): Pick<Mark, 'preview' | 'omitted'> {
  return typeof value === 'string' ? { omitted: value } : { preview: valuePreview(before, value) };
}

/** Most parents and locks have no value, which is not worth a mention unless it replaces one. */
const shownIfAny = ({ stat, value }: ValueState): Pick<Mark, 'preview' | 'omitted'> =>
  stat.dataLength === 0 ? {} : shown(value);

export const valueMark = (state: ValueState): Mark => ({
  id: idOf(state.stat),
  version: state.stat.version,
  ...shownIfAny(state),
});

export interface ValueComparison {
  readonly path: string;
  /** Undefined if nothing was reported yet. */
  readonly mark: Mark | null | undefined;
  /** Any earlier read of the path. */
  readonly earlier: ValueState | undefined;
  readonly now: ValueState;
  /** Null if no event led to the read. */
  readonly notice: Notice | null;
}

/** Returns the changes since the mark, oldest first. */
export function valueChanges({ path, mark, earlier, now, notice }: ValueComparison): WatchChange[] {
  const { stat, value } = now;
  const id = idOf(stat);
  const isSame = mark?.id === id;
  const isNew = !isSame && (mark !== undefined || notice?.isCreated === true);
  const common = { path, by: notice?.by ?? null, ...(notice === null && { isLate: true }) };
  const changes: WatchChange[] = [];
  if (isNew) {
    const at = notice?.at ?? stat.ctime;
    if (mark !== undefined && mark !== null)
      changes.push({ kind: 'delete', path, at, repeats: 1, by: null, isLate: true });
    changes.push({ kind: 'create', ...common, at, repeats: 1, ...(stat.version === 0 && shownIfAny(now)) });
  }
  const reported = notice?.count ?? 0;
  const ahead = stat.version - (notice?.stat?.version ?? stat.version);
  const count = isSame ? stat.version - mark.version : isNew ? stat.version : reported + ahead;
  if (count <= 0) return changes;
  const isPrevious =
    earlier !== undefined && idOf(earlier.stat) === id && earlier.stat.version + 1 === stat.version;
  const before = isPrevious && typeof earlier.value !== 'string' ? earlier.value : undefined;
  changes.push({
    kind: 'set',
    ...common,
    at: notice?.at ?? stat.mtime,
    repeats: count,
    // The read also found changes whose events have not arrived, so their author is unknown.
    by: count > reported ? null : common.by,
    ...shown(value, before),
    hasOld: before !== undefined,
    ...(count > 1 && before === undefined && { skipped: count - 1 }),
  });
  return changes;
}

/** Returns the changes as the events describe them, for a znode whose state is unknown. */
export function unreadChanges(path: string, { isCreated, count, at, by }: Notice): WatchChange[] {
  const common = { path, at, by };
  return [
    ...(isCreated ? [{ kind: 'create', ...common, repeats: 1 } as const] : []),
    ...(count > 0 ? [{ kind: 'set', ...common, repeats: count, omitted: 'unread' } as const] : []),
  ];
}

export interface ListState {
  readonly id: string;
  /** Counts creations and deletions. It is always 0 for a user who sees only some of the children. */
  readonly version: number;
  readonly children: number;
  /** Null if there are too many to read. */
  readonly names: readonly string[] | null;
}

export interface ListComparison {
  readonly path: string;
  readonly mark: Mark | null | undefined;
  readonly earlier: ListState | undefined;
  readonly now: ListState;
  readonly notice: Notice | null;
  /** The time to report if there is no event. */
  readonly at: number;
}

/** Returns the children that were created and deleted since the mark, and one change for those without a name. */
export function listChanges({ path, mark, earlier, now, notice, at }: ListComparison): WatchChange[] {
  const common = { at: notice?.at ?? at, by: notice?.by ?? null, ...(notice === null && { isLate: true }) };
  const unnamed = (repeats: number, from?: number): WatchChange[] =>
    repeats > 0 ? [{ kind: 'children', path, ...common, repeats, children: { from, to: now.children } }] : [];
  if (mark === undefined) return unnamed(notice?.count ?? 0);
  const isSame = mark?.id === now.id;
  const [version, size] = isSame ? [mark.version, mark.children ?? 0] : [0, 0];
  const isCurrent = earlier?.id === now.id && earlier.version === version;
  const before = size === 0 ? [] : isCurrent ? earlier.names : null;
  const count = now.version - version;
  if (before === null || now.names === null)
    return unnamed(Math.max(count, Math.abs(now.children - size)), size);
  const onlyIn = (kind: 'create' | 'delete', names: readonly string[], others: readonly string[]) => {
    const known = new Set(others);
    return names
      .filter((name) => !known.has(name))
      .map((name): WatchChange => ({ kind, path: joinPath(path, name), ...common, repeats: 1 }));
  };
  const named = [...onlyIn('delete', before, now.names), ...onlyIn('create', now.names, before)];
  return [...unnamed(count - named.length), ...named];
}
