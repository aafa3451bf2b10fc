import { nextSequence } from '@/lib/base/sequence-numbers';
import type { Stat } from '@/lib/protocol/data';
import type { MemberTrail } from '@/lib/services/core/probes/not-serving';

/** What is added to the queues that are followed, and whether anybody takes from them. Pure. */

export interface QueueUse {
  readonly path: string;
  /** When its oldest entry was created. Nothing was taken since, unless out of turn. */
  readonly oldestSince: number;
  readonly firstAt: number;
  readonly at: number;
  /** Entries that were ever added, when it was first seen and now. */
  readonly addedFirst: number;
  readonly added: number;
  /** When more were seen to come. */
  readonly addedAt: number;
  readonly entries: number;
  /** Entries were seen to be taken, or the queue is gone. */
  readonly isEmptied: boolean;
}

/** Fewer new znodes are no backlog. */
export const backlogLeast = 20;

export function firstSight(path: string, stat: Stat, oldestSince: number, at: number): QueueUse {
  const added = nextSequence(stat);
  const entries = stat.numChildren;
  const times = { firstAt: at, at, addedAt: at, oldestSince };
  return { path, ...times, addedFirst: added, added, entries, isEmptied: false };
}

/** The Stat of the parent counts its children and all that it ever had, so it says how many were taken. */
export function follow(use: QueueUse, stat: Stat | null, at: number): QueueUse {
  if (stat === null) return { ...use, at, isEmptied: true };
  const added = nextSequence(stat);
  const entries = stat.numChildren;
  const isEmptied = added - entries !== use.added - use.entries;
  return { ...use, at, added, entries, isEmptied, addedAt: added > use.added ? at : use.addedAt };
}

/** Whether more persistent znodes are there than a few minutes ago, and since when. */
export function backlogSince(trails: readonly MemberTrail[], now: number): number | null {
  for (const { readings } of trails) {
    const counts = readings.flatMap(({ at, znodes, ephemerals }) =>
      znodes === null || now - at > 300_000 ? [] : [{ at, count: znodes - (ephemerals ?? 0) }],
    );
    const least = counts.reduce((low, one) => (one.count <= low.count ? one : low), counts[0]!);
    const last = counts.at(-1);
    if (last !== undefined && last.count - least.count >= backlogLeast) return least.at;
  }
  return null;
}
