import { epochOf, formatZxid } from '@/lib/protocol/zxid';
import { latest } from '@/server/recover/survey';
import {
  droppedBy,
  hasTransaction,
  isBlank,
  lacksChangesOf,
  lastChangeOf,
  type DroppedWrites,
} from './dropped-writes';
import type { Witness } from './history-facts';
import { hasData, type MemberReport } from './inspect-report';

/** Finds the folder with the newest data, and the folders that have writes which it lacks. */

/** The clocks of two leaders may differ by this much. */
const clockSkewMs = 60_000;

const zxidOf = (member: MemberReport): bigint => BigInt(member.lastZxid);

/** A folder that lacks a committed transaction has lost files, so its epoch file says nothing about its data. */
function epochAmong(member: MemberReport, all: readonly MemberReport[]): number {
  const isStale = all.some((other) => BigInt(other.committedZxid) > zxidOf(member));
  const ofLast = epochOf(zxidOf(member));
  return isStale ? ofLast : Math.max(ofLast, member.dataEpoch ?? member.currentEpoch ?? 0);
}

/** Positive if `a` has newer data than `b`. A whole tree is worth more than a part of a newer one. */
function compareData(a: MemberReport, b: MemberReport, all: readonly MemberReport[]): number {
  const byZxid = zxidOf(a) === zxidOf(b) ? 0 : zxidOf(a) > zxidOf(b) ? 1 : -1;
  if (a.isPartial !== b.isPartial) return a.isPartial ? -1 : 1;
  return byZxid === 0 ? 0 : epochAmong(a, all) - epochAmong(b, all) || byZxid;
}

/** Orders folders as an election orders members: by epoch, then by zxid. */
function highestOf(some: readonly MemberReport[], all: readonly MemberReport[]): MemberReport | null {
  const order = (a: MemberReport, b: MemberReport): number => {
    if (a.isPartial !== b.isPartial) return compareData(b, a, all);
    return epochAmong(b, all) - epochAmong(a, all) || compareData(b, a, all);
  };
  const [winner] = some.toSorted(order);
  if (winner === undefined) return null;
  const health = (one: MemberReport): number =>
    (one.loads ? 4 : 0) + (one.faults.length === 0 ? 2 : 0) + (one.isRecorder ? 0 : 1);
  const equals = some.filter((one) => compareData(one, winner, all) === 0);
  // Snapshots with one zxid can have different parts of the later transactions.
  const writtenAt = ({ lastWriteAt }: MemberReport): number =>
    lastWriteAt === null ? 0 : Date.parse(lastWriteAt);
  return equals.sort((a, b) => health(b) - health(a) || order(a, b) || writtenAt(b) - writtenAt(a))[0]!;
}

/** Members that started empty have nothing to keep, however high their epoch is. */
function contenders(all: readonly MemberReport[]): MemberReport[] {
  const withData = all.filter(hasData);
  return withData.every(isBlank) ? withData : withData.filter((one) => !isBlank(one));
}

/** The folders with changes that `winner` lacks, the latest first. */
export function droppedWrites(winner: MemberReport, all: readonly MemberReport[]): DroppedWrites[] {
  const ahead = contenders(all).filter((one) => !one.isPartial && lacksChangesOf(winner, one));
  const isCovered = (one: MemberReport, at: number): boolean =>
    ahead.some((other, index) => !lacksChangesOf(other, one) && (lacksChangesOf(one, other) || index < at));
  return ahead
    .filter((one, at) => !isCovered(one, at))
    .sort((a, b) => (lastChangeOf(a) < lastChangeOf(b) ? 1 : -1))
    .map((one) => droppedBy(one, winner, all));
}

/** The folders whose last change is older than anything that the files of `winner` still show. */
export const unconfirmed = (winner: MemberReport, all: readonly MemberReport[]): MemberReport[] =>
  contenders(all).filter(
    (one) =>
      !one.isPartial && hasTransaction(winner, lastChangeOf(one)) === null && !lacksChangesOf(winner, one),
  );

/**
 * A later epoch wins, unless it has no change of its own and an earlier one has more: choosing that one loses nothing.
 * A running ensemble is left alone if it may merely have dropped unacknowledged writes.
 */
export function newestOf(all: readonly MemberReport[]): MemberReport | null {
  const members = contenders(all);
  const winner = highestOf(members, all);
  if (winner === null || historiesOf(all).length > 1) return winner;
  const superset = droppedWrites(winner, all).find(
    ({ member, isAcknowledged }) => !lacksChangesOf(member, winner) && (isAcknowledged || !winner.isRunning),
  );
  if (superset === undefined) return winner;
  return highestOf(
    members.filter((one) => !lacksChangesOf(one, superset.member)),
    all,
  );
}

/**
 * In one history, the later tree has no old znode that the earlier one lacks, and the root counts each create. An
 * ensemble that began again with empty members breaks one of these rules.
 */
function continues(higher: MemberReport, lower: MemberReport): boolean {
  if (higher.topLevel === null || lower.topLevel === null) return true;
  const earlier = new Set(lower.topLevel.czxids);
  const added = higher.topLevel.czxids.filter((czxid) => !earlier.has(czxid));
  const creates = higher.topLevel.creates - lower.topLevel.creates;
  return added.every((czxid) => BigInt(czxid) > zxidOf(lower)) && creates >= new Set(added).size;
}

/** A leader that started from a fuzzy snapshot without its logs has changes that its followers never get. */
function hasOtherTree(a: MemberReport, b: MemberReport): boolean {
  const isExact = ({ faultDetails, history }: MemberReport): boolean =>
    faultDetails.every(({ kind }) => kind === 'digestBreak') && history?.isFuzzy === false;
  if (a.lastZxid !== b.lastZxid || !isExact(a) || !isExact(b)) return false;
  const others = new Map(b.history!.witnesses.map((one) => [one.path, one]));
  const differs = ({ path, mzxid, aversion }: Witness): boolean => {
    const other = others.get(path);
    return other !== undefined && (other.mzxid !== mzxid || other.aversion !== aversion);
  };
  return a.znodes !== b.znodes || a.history!.witnesses.some(differs);
}

/** Why two folders cannot have the same history, or null. */
export function conflictOf(a: MemberReport, b: MemberReport): string | null {
  const shared = Object.keys(a.marks).filter((zxid) => zxid in b.marks);
  // Old logs may be those of a tree that the member has since replaced, so the latest shared transaction decides.
  const last = formatZxid(latest(shared.map(BigInt)));
  const hasSameLastWrite =
    a.lastZxid === b.lastZxid && a.lastWriteAt !== null && a.lastWriteAt === b.lastWriteAt;
  if (!hasSameLastWrite && shared.includes(last) && a.marks[last] !== b.marks[last])
    return `they have different transactions with the zxid ${last}`;
  if (hasOtherTree(a, b)) return `they have different trees at the zxid ${a.lastZxid}`;
  if (shared.length > 0 || hasSameLastWrite) return null;
  const peers = new Set(a.voters.map(({ peer }) => peer));
  if (peers.size > 0 && b.voters.length > 0 && !b.voters.some(({ peer }) => peers.has(peer)))
    return 'their configurations have no member in common';
  const [lower, higher] = zxidOf(a) < zxidOf(b) ? [a, b] : [b, a];
  if (!continues(higher, lower))
    return `the tree at ${higher.lastZxid} does not continue the one at ${lower.lastZxid}`;
  const leadMs = Date.parse(lower.lastWriteAt ?? '') - Date.parse(higher.lastWriteAt ?? '');
  if (leadMs > clockSkewMs && higher.logs !== 0)
    return `the lower zxid ${lower.lastZxid} was written later than ${higher.lastZxid}`;
  return null;
}

/** The newest folder of each separate history, the one with the most znodes first. */
export function historiesOf(all: readonly MemberReport[]): MemberReport[] {
  const groups: MemberReport[][] = [];
  for (const one of contenders(all)) {
    const group = groups.find((members) => members.every((other) => conflictOf(one, other) === null));
    if (group === undefined) groups.push([one]);
    else group.push(one);
  }
  const newest = (group: MemberReport[]) => (groups.length > 1 ? newestOf(group)! : group[0]!);
  return groups.map(newest).sort((a, b) => (b.znodes ?? 0) - (a.znodes ?? 0));
}

export const highestEpochOf = ({ lastZxid, currentEpoch, acceptedEpoch }: MemberReport): number =>
  Math.max(epochOf(BigInt(lastZxid)), currentEpoch ?? 0, acceptedEpoch ?? 0);

/** The members that have not agreed to the epoch of `newest`. In a running ensemble, these are never a quorum. */
export function outsideEpochOf(newest: MemberReport, members: readonly MemberReport[]): MemberReport[] {
  const epoch = epochOf(zxidOf(newest));
  return members.filter((one) => highestEpochOf(one) < epoch);
}
