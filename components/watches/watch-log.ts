import type { DroppedEvent } from '@/lib/api/live';
import { dayMs, minuteMs } from '@/lib/base/duration';
import type { ValuePreview } from '@/lib/data/values/change-preview';
import { isDescendant, parentPath } from '@/lib/protocol/path';
import { covers } from './coverage';
import type { Watch } from './watch-list';

/** The changes that watches have reported, newest first, with repeats grouped. It is stored in the browser. */

export const entriesMax = 200;
const keptMs = 7 * dayMs;
/** A change joins a similar one that is at most this much older. */
const groupMs = minuteMs;
/** Children with ordinary names get their own rows, until a parent has this many. */
const siblingRowsMax = 5;
const subtreeDeletionMs = 5_000;

/** `you` is this tab, and `console` is anybody else in this console. Null is another client, or unknown. */
export type Author = 'you' | 'console' | null;
export type Omission = 'masked' | 'noAuth' | 'tooLarge' | 'unread';

export interface WatchChange {
  readonly kind: 'create' | 'delete' | 'set' | 'acl' | 'children' | 'gap';
  readonly path: string;
  readonly at: number;
  readonly repeats: number;
  readonly by: Author;
  /** It has an old value only if that is the version just before the new one. */
  readonly preview?: ValuePreview;
  readonly hasOld?: boolean;
  readonly omitted?: Omission;
  /** The number of versions just before the new value that were never read. */
  readonly skipped?: number;
  readonly children?: { readonly from?: number; readonly to: number };
  readonly gap?: { readonly reason: DroppedEvent['reason'] | 'away'; readonly ms?: number };
  /** Found by a comparison after an interruption, and not reported by an event. */
  readonly isLate?: boolean;
}

export interface WatchEntry extends WatchChange {
  readonly id: number;
  /** The log's position when the entry last changed. */
  readonly seq: number;
  /** The number of its changes that the user had not seen at that position. */
  readonly unseen: number;
  /** The entry also represents other znodes: siblings of its path, or descendants. */
  readonly group?: 'siblings' | 'subtree';
}

/** The last reported state of a znode's value, or of its list of children. */
export interface Mark {
  /** Differs if the znode was deleted and created again. */
  readonly id: string;
  readonly version: number;
  readonly children?: number;
  readonly preview?: ValuePreview;
  readonly omitted?: Omission;
}

export interface WatchLog {
  readonly entries: readonly WatchEntry[];
  /** The states of the watched znodes, by `markKey`. Null means that the znode does not exist. */
  readonly marks: Readonly<Record<string, Mark | null>>;
  readonly seq: number;
  /** The time of the newest event that was handled. A tab that takes over continues from there. */
  readonly through: number;
}

export const emptyLog: WatchLog = { entries: [], marks: {}, seq: 0, through: 0 };

export const markKey = (watch: Watch, part: 'value' | 'children'): string =>
  `${part} ${watch.mode} ${watch.path}`;

export function parseLog(text: string | null): WatchLog {
  try {
    const { entries, marks, seq, through } = JSON.parse(text ?? '') as WatchLog;
    const isValid = entries.every(({ path, at }) => typeof path === 'string' && Number.isFinite(at));
    return isValid && Number.isFinite(seq + through)
      ? { entries, marks: { ...marks }, seq, through }
      : emptyLog;
  } catch {
    return emptyLog;
  }
}

/** Adds a change. `seen` is the position up to which the user has read. A quiet change is never unseen. */
export function withChange(log: WatchLog, change: WatchChange, seen: number, isQuiet: boolean): WatchLog {
  const seq = Math.max(log.seq, seen) + 1;
  const below = descendantsDeleted(log.entries, change);
  const merged = below.length > 0 ? below : similarTo(log.entries, change);
  const sum = (count: (entry: WatchEntry) => number): number =>
    merged.reduce((total, entry) => total + count(entry), 0);
  const isOfSiblings = merged.some(({ path, group }) => path !== change.path || group === 'siblings');
  const entry: WatchEntry = {
    ...change,
    id: merged[0]?.id ?? seq,
    seq,
    repeats: change.repeats + sum(({ repeats }) => repeats),
    unseen: (isQuiet ? 0 : change.repeats) + sum((old) => unseenOf(old, seen)),
    ...(below.length > 0 ? { group: 'subtree' } : isOfSiblings && { group: 'siblings' }),
    ...(change.gap?.ms !== undefined && {
      gap: { ...change.gap, ms: change.gap.ms + sum(({ gap }) => gap?.ms ?? 0) },
    }),
  };
  const others = log.entries.filter((old) => !merged.includes(old) && change.at - old.at < keptMs);
  return { ...log, seq, entries: [entry, ...others].slice(0, entriesMax) };
}

function descendantsDeleted(entries: readonly WatchEntry[], change: WatchChange): WatchEntry[] {
  if (change.kind !== 'delete') return [];
  return entries.filter(
    ({ kind, path, at, by }) =>
      kind === 'delete' &&
      by === change.by &&
      change.at - at <= subtreeDeletionMs &&
      isDescendant(path, change.path),
  );
}

/** Returns the entry that the change repeats, if there is one. */
function similarTo(entries: readonly WatchEntry[], change: WatchChange): WatchEntry[] {
  const { kind, path } = change;
  const isAlike = (old: WatchEntry): boolean =>
    old.kind === kind && old.by === change.by && change.at - old.at <= groupMs;
  if (kind === 'gap') {
    const isSame = (old: WatchEntry, index: number): boolean =>
      old.path === path && old.gap?.reason === change.gap?.reason && (index === 0 || isAlike(old));
    return entries.filter(isSame).slice(0, 1);
  }
  if (kind === 'create' || kind === 'delete') {
    const parent = parentPath(path);
    const siblings = entries.filter((old) => isAlike(old) && parentPath(old.path) === parent);
    const joins = siblings.length >= siblingRowsMax || siblings[0]?.group === 'siblings';
    if (joins) return siblings.slice(0, 1);
    return isSequential(path) ? siblings.filter((old) => isSequential(old.path)).slice(0, 1) : [];
  }
  // Repeats do not reach back across a deletion, because that was another znode.
  const newest = entries.find(
    (old) => old.path === path && (old.kind === kind || old.kind === 'create' || old.kind === 'delete'),
  );
  return newest !== undefined && isAlike(newest) ? [newest] : [];
}

const isSequential = (path: string): boolean => /\d{10}$/.test(path);

export const unseenOf = (entry: WatchEntry, seen: number): number => (entry.seq > seen ? entry.unseen : 0);

export const unseenCount = (entries: readonly WatchEntry[], seen: number): number =>
  entries.reduce((total, entry) => total + unseenOf(entry, seen), 0);

/** Drops the changes and states that no watch asks for any more. */
export function withinWatches(log: WatchLog, watches: readonly Watch[]): WatchLog {
  const keys = new Set(watches.flatMap((watch) => [markKey(watch, 'value'), markKey(watch, 'children')]));
  return {
    ...log,
    entries: log.entries.filter((entry) => watches.some((watch) => covers(watch, entry))),
    marks: Object.fromEntries(Object.entries(log.marks).filter(([key]) => keys.has(key))),
  };
}

/** Removes the stored values of a znode that the user may no longer read. */
export function withoutValues(log: WatchLog, path: string, omitted: Omission): WatchLog {
  const entries = log.entries.map((entry) =>
    entry.path === path && entry.preview !== undefined ? { ...entry, preview: undefined, omitted } : entry,
  );
  return { ...log, entries };
}
