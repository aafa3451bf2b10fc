import { nextSequence } from '@/lib/base/sequence-numbers';
import type { Stat } from '@/lib/protocol/data';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';

/** Tracks how many entries are added to a queue, and whether any are consumed. Pure. */

export interface QueueUse {
  readonly path: string;
  /** When its oldest entry was created. Nothing was consumed since, unless out of order. */
  readonly oldestSince: number;
  readonly firstAt: number;
  readonly at: number;
  /** The number of entries ever added, at the first and at the latest reading. */
  readonly addedFirst: number;
  readonly added: number;
  /** When new entries were last seen. */
  readonly addedAt: number;
  readonly entries: number;
  /** Entries were consumed, or the queue was deleted. */
  readonly isEmptied: boolean;
}

/** The minimum number of new znodes that counts as a backlog. */
export const backlogMin = 20;

export const observedMinMs = 15_000;
/** A queue has producers if it grew within this time. */
export const stillAddsMs = 600_000;

/** Whether a queue was observed too briefly to show that it is stuck, or that nothing is added any more. */
export const isUndecided = ({ firstAt, at, added, addedFirst }: QueueUse): boolean =>
  at - firstAt < (added > addedFirst ? observedMinMs : stillAddsMs);

export function newQueueUse(path: string, stat: Stat, oldestSince: number, at: number): QueueUse {
  const added = nextSequence(stat);
  const entries = stat.numChildren;
  const times = { firstAt: at, at, addedAt: at, oldestSince };
  return { path, ...times, addedFirst: added, added, entries, isEmptied: false };
}

/** The parent's Stat gives both the current children and all that were ever added, so it shows how many were consumed. */
export function updateQueueUse(use: QueueUse, stat: Stat | null, at: number): QueueUse {
  if (stat === null) return { ...use, at, isEmptied: true };
  const added = nextSequence(stat);
  const entries = stat.numChildren;
  const isEmptied = added - entries !== use.added - use.entries;
  return { ...use, at, added, entries, isEmptied, addedAt: added > use.added ? at : use.addedAt };
}

/** Returns since when the number of persistent znodes has grown in the last minutes, or null. */
export function backlogSince(trails: readonly MemberTrail[], now: number): number | null {
  for (const { readings } of trails) {
    const counts = readings.flatMap(({ at, znodes, ephemerals }) =>
      znodes === null || now - at > 300_000 ? [] : [{ at, count: znodes - (ephemerals ?? 0) }],
    );
    const least = counts.reduce((low, one) => (one.count <= low.count ? one : low), counts[0]!);
    const last = counts.at(-1);
    if (last !== undefined && last.count - least.count >= backlogMin) return least.at;
  }
  return null;
}
