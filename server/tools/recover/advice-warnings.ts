import { formatList } from '@/lib/base/format';
import { epochOf } from '@/lib/protocol/zxid';
import { counted } from '../data/progress';
import { isUsable, type Ensemble } from './advice-ensemble';
import { hasTransaction, type DroppedWrites } from './dropped-writes';
import { conflictOf } from './inspect-newest';
import { hasFault, labelOf, type MemberReport } from './inspect-report';

/** What an operator must know before following the steps. */

export const names = (members: readonly MemberReport[]): string => formatList(members.map(labelOf), 'en');

export const hasEmptyTree = ({ topLevel }: MemberReport): boolean => topLevel?.czxids.length === 0;

export const isLost = (member: MemberReport): boolean => !member.loads && hasFault(member, 'noData');

export function inputWarnings(all: readonly MemberReport[]): string[] {
  const members = all.filter((one) => !one.isRecorder);
  const warnings: string[] = [];
  const running = members.filter((one) => one.isRunning);
  if (running.length > 0)
    warnings.push(`Still running, so the report may be out of date: ${names(running)}.`);
  for (const [myid, same] of Map.groupBy(members, (one) => one.myid))
    if (myid !== null && same.length > 1)
      warnings.push(
        `${names(same)} have the same myid ${myid}, and count as one member. Each member needs its own id.`,
      );
  const withoutLogs = members.filter((one) => one.logs === 0 && !isLost(one));
  if (withoutLogs.length > 0)
    warnings.push(
      `No transaction logs were found for ${names(withoutLogs)}. If they are in a separate dataLogDir, inspect again with --log-dir before you continue.`,
    );
  return warnings;
}

export function conflictWarning([a, ...others]: readonly MemberReport[]): string {
  const reason = others.map((one) => conflictOf(a!, one)).find((one) => one !== null);
  return `${names([a!, ...others])} seem to have different histories${reason ? `: ${reason}` : ''}. Their zxids cannot be compared.`;
}

export function droppedWarning(
  { member, after, isAcknowledged }: DroppedWrites,
  winner: MemberReport,
): string {
  const range = `${after === null ? '' : `after ${after}, `}up to ${member.history!.lastChangeZxid}`;
  const writes = `${labelOf(member)} has writes that ${labelOf(winner)} lacks (${range}).`;
  return isAcknowledged
    ? `${writes} They seem to have been acknowledged, so the other members went on after they had lost files.`
    : `${writes} That is normal for a leader that lost its quorum, whose last writes were never acknowledged. But they were acknowledged if the others lost files, or were restored from a backup. The files look the same in both cases.`;
}

function newestWarnings({ all, members, broken }: Ensemble, newest: MemberReport): string[] {
  const warnings: string[] = [];
  const intact = members.filter((one) => !broken.includes(one));
  if (newest.isPartial) warnings.push(`${labelOf(newest)} has only a part of the tree.`);
  else if (!isUsable(newest) && intact.length > 0 && intact.every((one) => one.lastZxid !== newest.lastZxid))
    warnings.push(`${labelOf(newest)} is damaged, but no intact folder has its newest writes. Keep it.`);
  if (hasEmptyTree(newest))
    warnings.push(
      `${labelOf(newest)} has only ZooKeeper's own znodes, as after a start with empty folders. If the ensemble had data, look for it in the console's recorder, in a saved snapshot, or on another member.`,
    );
  const [larger] = all.filter((one) => (one.znodes ?? 0) > 2 * (newest.znodes ?? Infinity) + 100);
  if (larger !== undefined)
    warnings.push(
      `${labelOf(newest)} has far fewer znodes than ${labelOf(larger)}. If you did not expect that, build from the larger folder.`,
    );
  const last = BigInt(newest.lastZxid);
  const reached = Math.max(newest.currentEpoch ?? 0, epochOf(last));
  const later = broken.filter((one) => !newest.isRecorder && (one.currentEpoch ?? 0) > reached);
  if (later.length > 0)
    warnings.push(
      `${names(later)} served in an epoch that ${labelOf(newest)} has not seen. It lacks any writes from that time, so look for them in the console's recorder or a backup first.`,
    );
  for (const one of all) {
    const isUnreadable = BigInt(one.seenZxid) > BigInt(one.lastZxid) || one.isPartial;
    if (isUnreadable && hasTransaction(newest, BigInt(one.seenZxid)) === false)
      warnings.push(
        `${labelOf(one)} had writes up to at least ${one.seenZxid}, but they cannot be restored from any one of these folders. Keep its copy. Another member or the recorder may have them. Or copy its intact later logs and the files of an intact member into one new folder, and try zkData recover build --dry-run on that.`,
      );
    else if (one.history === null && BigInt(one.lastZxid) > last && !one.isPartial)
      warnings.push(
        `${labelOf(one)} has the higher zxid ${one.lastZxid}, but from an older epoch. A later leader dropped those writes. Inspect it again with this release to learn whether they were acknowledged.`,
      );
  }
  return warnings;
}

export function dataWarnings(ensemble: Ensemble): string[] {
  const { all, newest, broken, unseenCount, size } = ensemble;
  const warnings: string[] = [];
  if ((broken.length > 0 || unseenCount > 0) && size > 1)
    warnings.push(
      'Never start an empty member unless the others serve. Two empty members can elect a leader without the data, and the third can then lose it too.',
    );
  if (newest !== null) warnings.push(...newestWarnings(ensemble, newest));
  for (const one of all)
    for (const { zxid, znodes } of one.earlierTrees)
      warnings.push(
        `${labelOf(one)} still has an earlier tree with ${counted(znodes, 'znode')}, at ${zxid}. A running member may purge it.`,
      );
  return warnings;
}
