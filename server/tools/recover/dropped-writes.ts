import { epochOf } from '@/lib/protocol/zxid';
import type { EpochEnd } from './history-facts';
import { hasData, type MemberReport } from './inspect-report';

/** Finds writes that a member has, and that a member in a later epoch lacks. */

export const lastChangeOf = ({ history, lastZxid }: MemberReport): bigint =>
  BigInt(history?.lastChangeZxid ?? lastZxid);

/** It has never had a znode of a client, like a member that started without data. */
export const isBlank = ({ topLevel, isPartial }: MemberReport): boolean =>
  !isPartial && topLevel?.creates === 0 && topLevel.czxids.length === 0;

const endBefore = ({ history }: MemberReport, zxid: bigint): EpochEnd | undefined =>
  history?.epochEnds.findLast((end) => BigInt(end.zxid) < zxid);

/** Whether the member has a transaction. Null if that is unknown. */
export function hasTransaction(member: MemberReport, zxid: bigint): boolean | null {
  const last = BigInt(member.lastZxid);
  if (zxid > last) return false;
  const reaches = (end: bigint): boolean => end >= zxid && epochOf(end) === epochOf(zxid);
  const ends = member.history?.epochEnds.map((end) => BigInt(end.zxid)) ?? [];
  if (zxid === 0n || [last, ...ends].some(reaches)) return true;
  return endBefore(member, zxid)?.isFinal === true ? false : null;
}

/** Whether `other` certainly has a change that `member` lacks. */
export function lacksChangesOf(member: MemberReport, other: MemberReport): boolean {
  if (member.history === null || other.history === null) return false;
  const change = lastChangeOf(other);
  return !(hasTransaction(member, change) ?? lastChangeOf(member) >= change);
}

export interface DroppedWrites {
  readonly member: MemberReport;
  /** The last transaction that both have, if it is known. */
  readonly after: string | null;
  /** Otherwise they may be the last proposals of a leader that had lost its quorum. */
  readonly isAcknowledged: boolean;
}

/** Elections never drop a committed transaction. So if one is missing, members have lost files. */
export function droppedBy(
  member: MemberReport,
  winner: MemberReport,
  all: readonly MemberReport[],
): DroppedWrites {
  const end = endBefore(winner, lastChangeOf(member));
  if (end === undefined) return { member, after: null, isAcknowledged: false };
  const after = BigInt(end.zxid);
  const isCommitted = [member.committedZxid, member.history!.committedZxid].some(
    (zxid) => BigInt(zxid) > after && hasTransaction(winner, BigInt(zxid)) !== true,
  );
  // The leader of the next epoch has logged the end of this one, unless its logs were removed.
  const hasLostLogs = all
    .filter((one) => hasData(one) && lacksChangesOf(one, member))
    .every((one) => endBefore(one, lastChangeOf(member))?.lacksLog !== false);
  return { member, after: end.zxid, isAcknowledged: isCommitted || hasLostLogs };
}
