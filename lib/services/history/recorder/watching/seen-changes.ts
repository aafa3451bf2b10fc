import type { ChangeDraft, ZnodeImage } from '@/lib/data/history/changes';
import type { Reported } from './reported';

/**
 * Infers the changes between two reads of a znode. A change has an exact time only if one event reported it and it
 * explains the whole difference. All others get a time range. Pure.
 */

export interface ZnodeObservation {
  readonly path: string;
  /** Null if the znode did not exist, and undefined if that is not known. */
  readonly before: ZnodeImage | null | undefined;
  readonly after: ZnodeImage | null;
  readonly readMs: number;
  /** Null if no watch reported anything. */
  readonly reported: Reported | null;
  /** The start of the gap, if this read follows one. */
  readonly gapFromMs: number | null;
  /** The console's clock minus the members'. */
  readonly offsetMs: number;
}

/** Returns the members' time of the one create or write that an event reported. Null if anything else happened too. */
export function soleChangeTime({ before, after, reported, gapFromMs }: ZnodeObservation): number | null {
  if (before === undefined || after === null || reported?.count !== 1 || gapFromMs !== null) return null;
  const { czxid, version, aversion, mtime } = after.stat;
  const was = before?.stat ?? { czxid, version: -1, aversion: 0 };
  return was.czxid === czxid && was.version + 1 === version && was.aversion === aversion
    ? Number(mtime)
    : null;
}

function timesOf(observation: ZnodeObservation): Pick<ChangeDraft, 'atMs' | 'sinceMs'> {
  const { before, after, readMs, reported, gapFromMs, offsetMs } = observation;
  const own = (ms: bigint | number): number => Math.min(Number(ms) + offsetMs, readMs);
  const exactMs = soleChangeTime(observation);
  if (exactMs !== null) return { atMs: own(exactMs), sinceMs: null };
  if (gapFromMs !== null)
    return { atMs: after === null ? readMs : Math.max(own(after.stat.mtime), gapFromMs), sinceMs: gapFromMs };
  if (reported === null)
    return { atMs: readMs, sinceMs: own(before?.stat.mtime ?? after?.stat.ctime ?? readMs) };
  return { atMs: after === null ? reported.lastMs : readMs, sinceMs: reported.earliestMs };
}

/** This includes a znode that was deleted again before it could be read. */
function wasDeleted({ before, after, reported }: ZnodeObservation): boolean {
  const { creations = 0, deletions = 0 } = reported ?? {};
  if (before === null) return after === null ? creations > 0 : creations > 1 && deletions > 0;
  if (before === undefined)
    return after === null || (creations > 0 && deletions > 0) || reported?.first === 'NodeDeleted';
  return before.stat.czxid !== after?.stat.czxid || before.stat.ctime !== after.stat.ctime;
}

/** Counts the changes before a deletion that no read has seen. With one-time watches, this is a lower bound. */
function mergedIntoDeletion({ before, after, reported, gapFromMs }: ZnodeObservation): number {
  if (reported === null) return 0;
  // A new connection reports a znode that was deleted and created again as a write.
  if (gapFromMs !== null) return Number(before === null);
  // Without the event of the deletion, only the first write is certain to precede it.
  const writesOfNew = reported.writesOfNew ?? reported.writes - 1;
  const writes = reported.writes - (after === null ? 0 : writesOfNew);
  return writes + 2 * Math.max(0, reported.deletions - 1) + Number(before === null);
}

export function changesBetween(observation: ZnodeObservation): ChangeDraft[] {
  const { path, before, after, reported, readMs, offsetMs } = observation;
  const facts = { path, session: 0n, ...timesOf(observation) };
  // The first read of a znode, without an event, only finds its state.
  if (before === undefined && reported === null) return [];
  const changes: ChangeDraft[] = [];
  const isDeleted = wasDeleted(observation);
  if (isDeleted) {
    const thinned = mergedIntoDeletion(observation);
    changes.push({ ...facts, kind: 'delete', zxid: reported?.deletedBy ?? 0n, before, after: null, thinned });
  }
  if (after === null) return changes;
  const { stat } = after;
  if (before === null || isDeleted) {
    // The owner of an ephemeral is its creator.
    const made = { kind: 'create', session: stat.ephemeralOwner, zxid: stat.czxid } as const;
    return [...changes, { ...facts, ...made, before: null, after, thinned: stat.version }];
  }
  if (before === undefined) {
    const thinned = Math.max(0, Math.min(reported!.writes, stat.version) - 1);
    return [{ ...facts, kind: 'set', zxid: stat.mzxid, before, after, thinned }];
  }
  const isSet = before.stat.mzxid !== stat.mzxid;
  let found = before;
  if (before.stat.aversion !== stat.aversion) {
    found = { ...before, acl: after.acl, stat: { ...before.stat, aversion: stat.aversion } };
    // Watches do not report ACL changes, so it may be as old as the last value.
    const sinceMs = Math.min(Number(before.stat.mtime) + offsetMs, facts.sinceMs ?? readMs);
    const atMs = isSet ? facts.atMs : readMs;
    changes.push({
      ...facts,
      atMs,
      sinceMs: Math.max(sinceMs, 1),
      kind: 'acl',
      zxid: 0n,
      before,
      after: found,
    });
  }
  const thinned = Math.max(0, stat.version - before.stat.version - 1);
  if (isSet) changes.push({ ...facts, kind: 'set', zxid: stat.mzxid, before: found, after, thinned });
  return changes;
}
