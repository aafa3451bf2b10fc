import type { HeldLock } from './deadlocks';
import { isOwnerless, queuesOf, type Queue, type QueueEntry } from './queue';

/** Tracks each lock's usage over time: who has held it since when, and how long others waited for each holder. */

/** The creation times of the holder, the first waiter and their parent. A time is null if the znode is hidden. */
export interface Ages {
  readonly holder: string;
  readonly waiting: string | null;
  readonly holderSince: number | null;
  readonly waitingSince: number | null;
  readonly parentSince: number | null;
}

export interface LockUse extends HeldLock {
  /** When it was last read. */
  readonly at: number;
  /** When its current holder was first seen holding it. */
  readonly heldAt: number;
  /** The holder had to wait, so it has not held the lock since its znode was created. */
  readonly tookOver: boolean;
  /** Since when the lock has continuously had waiters. */
  readonly waitedAt: number | null;
  /** How long others waited for each of the previous holders. */
  readonly turns: readonly number[];
  /** The longest observed wait of one client. */
  readonly longestMs: number;
  /** Null until the znodes have been inspected. */
  readonly ages: Ages | null;
}

export type LockUses = ReadonlyMap<string, LockUse>;

const turnsMax = 9;
/** Long enough to remember a weekly job until its next run. */
const keptMs = 8 * 86_400_000;
const usesMax = 2_000;

export const lockKeyOf = ({ path, queue: { family, kind } }: HeldLock): string => `${path} ${family} ${kind}`;

export const waitingIn = ({ entries }: Queue): QueueEntry[] => entries.filter(({ holds }) => !holds);

/** Returns since when clients have waited for the current holder. */
export function waitedSince({ ages, heldAt, tookOver, waitedAt }: LockUse): number {
  const held = tookOver ? heldAt : (ages?.holderSince ?? heldAt);
  return Math.max(held, ages?.waitingSince ?? waitedAt ?? heldAt);
}

function firstUse({ path, queue }: HeldLock, at: number): LockUse {
  const waitedAt = waitingIn(queue).length > 0 ? at : null;
  const times = { at, heldAt: at, waitedAt, longestMs: 0 };
  return { path, queue, ...times, tookOver: false, turns: [], ages: null };
}

/** Applies a new reading of the queue. Null means that the queue is empty. */
export function advanceLockUse(before: LockUse, queue: Queue | null, at: number): LockUse {
  const entries = queue?.entries ?? [];
  const isSame = entries[0] !== undefined && entries[0].name === before.queue.entries[0]?.name;
  const wasWaited = before.waitedAt !== null;
  const waitsFrom = before.ages?.waitingSince ?? before.waitedAt;
  const next = {
    path: before.path,
    queue: queue ?? { ...before.queue, entries: [] },
    at,
    waitedAt: entries.some(({ holds }) => !holds) ? (before.waitedAt ?? at) : null,
    longestMs: Math.max(before.longestMs, waitsFrom === null ? 0 : before.at - waitsFrom),
  };
  if (isSame) {
    const { heldAt, tookOver, turns, ages } = before;
    return { ...next, heldAt, tookOver, turns, ages };
  }
  const turns = wasWaited ? [...before.turns, at - waitedSince(before)].slice(-turnsMax) : before.turns;
  return { ...next, heldAt: at, tookOver: wasWaited, turns, ages: null };
}

/** A session reading lists only ephemerals, so this adds the persistent entries that were seen earlier. */
export function withOwnerless(lock: HeldLock, uses: LockUses): HeldLock {
  const kept = uses.get(lockKeyOf(lock))?.queue.entries.filter(isOwnerless) ?? [];
  return kept.length === 0 ? lock : { ...lock, queue: queuesOf([...kept, ...lock.queue.entries])[0]! };
}

export function updateLockUses(
  before: LockUses,
  held: readonly HeldLock[],
  at: number,
): Map<string, LockUse> {
  const found = new Map(held.map((lock) => [lockKeyOf(lock), lock]));
  const next = new Map<string, LockUse>();
  for (const [key, use] of before) {
    if (found.has(key)) continue;
    const isEmpty = use.queue.entries.length === 0;
    if (at - use.at < keptMs) next.set(key, isEmpty ? use : advanceLockUse(use, null, at));
  }
  for (const [key, lock] of found) {
    const use = before.get(key);
    next.set(key, use === undefined ? firstUse(lock, at) : advanceLockUse(use, lock.queue, at));
  }
  // The most recently used locks are at the end.
  for (const key of next.keys()) {
    if (next.size <= usesMax) break;
    next.delete(key);
  }
  return next;
}
