import { minuteMs } from '@/lib/base/duration';
import { parentPath } from '@/lib/protocol/path';
import { epochOf, zxidCounter } from '@/lib/protocol/zxid';

/**
 * Decides which of the last transactions of an epoch may never have been committed. Pure.
 *
 * A member logs a transaction before a quorum has it. If the next leader lacks it, the member normally truncates its
 * log. But if it gets a snapshot instead, or never rejoins, the entry stays. A leader commits in order, so proof for
 * one transaction covers all earlier ones, and all that follow a dropped one were dropped too.
 */

export interface LoggedChange {
  readonly path: string;
  /** `other` leaves no reliable trace in a Stat. */
  readonly kind: 'create' | 'set' | 'acl' | 'delete' | 'other';
  /** The new aversion, for `acl`. */
  readonly version: number;
}

export interface LoggedEntry {
  readonly zxid: bigint;
  readonly timeMs: number;
  readonly session: bigint;
  /**
   * - `open` creates the session.
   * - `request` was sent by the session's client.
   * - `upgrade` may be the request that made a local session global. It does not wait for the `open` before it.
   * - `server` needs no client, as when a session expires.
   */
  readonly role: 'open' | 'request' | 'upgrade' | 'server';
  readonly changes: readonly LoggedChange[];
}

export interface LaterStat {
  readonly czxid: bigint;
  readonly mzxid: bigint;
  readonly pzxid: bigint;
  readonly aversion: number;
}

/** A snapshot of a later epoch. It has what the ensemble kept. */
export interface LaterTree {
  readonly epoch: number;
  /** The number of its znodes that clients had created by the end of the epoch in question. */
  readonly olderZnodes: number;
  /** The highest zxid in any Stat that is not from a later epoch, or 0. */
  readonly newestZxid: bigint;
  readonly statOf: (path: string) => LaterStat | undefined;
}

export interface EpochEvidence {
  /** The last entries of one epoch, in order. There is at least one. */
  readonly entries: readonly LoggedEntry[];
  /** The zxids in the names of all snapshots, oldest first. */
  readonly snapshots: readonly bigint[];
  /** The entry after them. `hasSameTree` is null unless the digests of both describe the tree between the epochs. */
  readonly next: { readonly zxid: bigint; readonly hasSameTree: boolean | null } | null;
  /** The member accepted a later leader, and did not finish syncing with it. */
  readonly isSuperseded: boolean;
  readonly later: LaterTree | null;
}

export interface UncertainEnd {
  /** The transactions that lack proof. */
  readonly from: bigint;
  readonly to: bigint;
  /** The first of them that changes a znode. The tree is certain before it. */
  readonly firstChange: bigint | null;
  /** The later tree shows that the ensemble continued without this transaction and the rest. */
  readonly droppedFrom: bigint | null;
  /** The ensemble had a later leader. Otherwise the logs just end, as those of every member do. */
  readonly isInterrupted: boolean;
}

/** A leader without a quorum resigns after (initLimit + syncLimit) × tickTime, which is 30 seconds by default. */
const resignsWithinMs = 5 * minuteMs;
/** This many committed entries are compared with a later tree, to see whether it continues the same history. */
export const comparedMax = 1_000;
const largeLossMin = 10;
/** Elections raise the epoch by one. Only a rebuilt ensemble is this far ahead. */
export const rebuiltEpochsMin = 1_000;

/**
 * Members take snapshots of committed transactions, with one exception: a newly elected leader takes one of its whole
 * log before it has a quorum.
 */
function provenBySnapshot(last: bigint, snapshots: readonly bigint[]): bigint {
  return snapshots.findLast((zxid) => epochOf(zxid) === epochOf(last) && zxid !== last) ?? 0n;
}

/** A client learns its session id only after the session was committed. */
function provenBySession(entries: readonly LoggedEntry[]): bigint {
  const opened = new Map<bigint, bigint>();
  let proven = 0n;
  for (const { zxid, session, role } of entries) {
    const openZxid = opened.get(session) ?? 0n;
    if (role === 'request' && openZxid > proven) proven = openZxid;
    if (role === 'open') opened.set(session, zxid);
    else opened.delete(session);
  }
  return proven;
}

/** A single long interval can be a paused process or a corrected clock, so two are needed. */
function provenByTime(entries: readonly LoggedEntry[]): bigint {
  const longBefore = (later: LoggedEntry | undefined): LoggedEntry | undefined =>
    later &&
    entries.findLast(({ zxid, timeMs }) => zxid < later.zxid && timeMs <= later.timeMs - resignsWithinMs);
  return longBefore(longBefore(entries.at(-1)))?.zxid ?? 0n;
}

const highest = (...zxids: bigint[]): bigint => zxids.reduce((max, zxid) => (zxid > max ? zxid : max));

/** Returns the zxid up to which the epoch's own entries and snapshots prove a commit. */
export function provenWithin({ entries, snapshots }: Pick<EpochEvidence, 'entries' | 'snapshots'>): bigint {
  const bySnapshot = provenBySnapshot(entries.at(-1)!.zxid, snapshots);
  return highest(bySnapshot, provenBySession(entries), provenByTime(entries));
}

/** Whether the member joined the next leader without a snapshot. Its log then has only what that leader had. */
function isContinued(last: bigint, { next, snapshots }: EpochEvidence): boolean {
  if (next === null) return false;
  if (next.hasSameTree !== null) return next.hasSameTree;
  // A purge removes the oldest snapshots first, so the leader's may be gone unless an older one is left.
  const mayBePurged = (snapshots[0] ?? 0n) > last;
  const hasSnapshot = snapshots.some((zxid) => zxid > last && zxid < next.zxid);
  return zxidCounter(next.zxid) === 1n && !hasSnapshot && !mayBePurged;
}

/** The znode whose Stat would show the change. */
export const tracePath = ({ kind, path }: LoggedChange): string =>
  kind === 'create' ? parentPath(path) : path;

/** Only a znode that has existed since before the entry can show that it was never applied. */
function isMissingIn(later: LaterTree, { zxid, changes }: LoggedEntry): boolean {
  return changes.some((change) => {
    const stat = later.statOf(tracePath(change));
    if (stat === undefined || stat.czxid >= zxid) return false;
    if (change.kind === 'create') return stat.pzxid < zxid;
    if (change.kind === 'set') return stat.mzxid < zxid;
    return change.kind === 'acl' ? stat.aversion < change.version : change.kind === 'delete';
  });
}

/** Whether so much of the tree is missing that the ensemble more likely went back to older data. */
function isLargeLoss(later: LaterTree, entries: readonly LoggedEntry[], from: bigint): boolean {
  const changes = entries.flatMap((entry) => (entry.zxid >= from ? entry.changes : []));
  return changes.filter(({ kind }) => kind === 'create').length >= Math.max(later.olderZnodes, largeLossMin);
}

/**
 * Returns the last committed and the first dropped transaction. The tree of an ensemble that lost data or was rebuilt
 * proves nothing: it may lack acknowledged writes, of which these logs are then the only copy.
 */
function weighLater({ entries, snapshots, later }: EpochEvidence, own: bigint): [bigint, bigint | null] {
  if (later === null || later.newestZxid === 0n) return [own, null];
  if (later.epoch - epochOf(entries[0]!.zxid) >= rebuiltEpochsMin) return [own, null];
  const proven = highest(own, later.newestZxid);
  // A caller need not read the entries before a snapshot, so the result must not depend on them.
  const first = provenBySnapshot(entries.at(-1)!.zxid, snapshots);
  const committed = entries.filter(({ zxid }) => zxid > first && zxid <= own).slice(-comparedMax);
  const missing = [...committed, ...entries.filter(({ zxid }) => zxid > own)].find((entry) =>
    isMissingIn(later, entry),
  );
  if (missing === undefined) return [proven, null];
  const isDropped = missing.zxid > proven && !isLargeLoss(later, entries, missing.zxid);
  return isDropped ? [proven, missing.zxid] : [own, null];
}

/** Returns null if all entries were committed. */
export function uncertainEnd(evidence: EpochEvidence): UncertainEnd | null {
  const { entries, snapshots, next, isSuperseded } = evidence;
  const to = entries.at(-1)!.zxid;
  // Only a standalone server has epoch 0, and it is its own quorum.
  if (epochOf(to) === 0 || isContinued(to, evidence)) return null;
  const [proven, droppedFrom] = weighLater(evidence, provenWithin(evidence));
  const unproven = entries.filter(({ zxid }) => zxid > proven);
  if (unproven.length === 0) return null;
  return {
    from: unproven[0]!.zxid,
    to,
    firstChange: unproven.find(({ changes }) => changes.length > 0)?.zxid ?? null,
    droppedFrom,
    isInterrupted: next !== null || isSuperseded || snapshots.some((zxid) => epochOf(zxid) > epochOf(to)),
  };
}

export type Commit = 'certain' | 'uncertain' | 'dropped';

export const endWith = <End extends UncertainEnd>(ends: readonly End[], zxid: bigint): End | undefined =>
  ends.find(({ from, to }) => from <= zxid && zxid <= to);

export function commitOf(ends: readonly UncertainEnd[], zxid: bigint): Commit {
  const end = endWith(ends, zxid);
  if (end === undefined) return 'certain';
  return end.droppedFrom !== null && zxid >= end.droppedFrom ? 'dropped' : 'uncertain';
}
