import type { SourceNote } from '@/lib/api/snapshots';
import { formatZxid } from '@/lib/protocol/zxid';
import type { LogEnding } from './source';

/** Describes the uncertain end of an epoch, as notes for pages and as sentences for `zkData`. */

const range = (from: bigint, to: bigint): Pick<SourceNote, 'zxid' | 'laterZxid'> => ({
  zxid: formatZxid(from),
  laterZxid: formatZxid(to),
});

/** Describes the changes up to `zxid` that lack proof, if there are any. */
export function uncertainNotes({ firstChange, to, isInterrupted }: LogEnding, zxid: bigint): SourceNote[] {
  if (firstChange === null || firstChange > zxid) return [];
  return [
    { kind: isInterrupted ? 'uncertain' : 'unconfirmed', ...range(firstChange, zxid < to ? zxid : to) },
  ];
}

export function droppedNotes({ droppedFrom, to, laterFile }: LogEnding): SourceNote[] {
  return droppedFrom === null ? [] : [{ kind: 'dropped', file: laterFile, ...range(droppedFrom, to) }];
}

/** The last transaction of the end that is not known to be dropped. */
export const lastKept = ({ droppedFrom, to }: LogEnding): bigint =>
  droppedFrom === null ? to : droppedFrom - 1n;

export function endText({ kind, zxid, laterZxid, file }: SourceNote): string {
  const subject = zxid === laterZxid ? `Transaction ${zxid}` : `Transactions ${zxid} to ${laterZxid}`;
  if (kind === 'dropped')
    return `${subject} did not take effect: ${file} shows that the ensemble continued without that part of the log.`;
  if (kind === 'unconfirmed')
    return `${subject} may not have been committed: a member logs a write before a quorum has it, and these logs end there.`;
  return `${subject} may never have been committed: a former leader's log can end its epoch with writes that no quorum got.`;
}
