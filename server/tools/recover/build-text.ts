import type { BuildPlan, BuildResult } from '@/server/recover/build';
import type { Losses } from '@/server/recover/losses';
import { endText } from '@/server/source/end-notes';
import { timeText } from '@/server/source/source';
import { counted } from '../data/progress';

const sequenceText = (number: number): string => String(number).padStart(10, '0');

function subtreeLines({ subtrees, otherChanges }: Losses): string[] {
  const lines = subtrees.map(({ path, creates, updates, deletes }) => {
    const counts = Object.entries({ create: creates, update: updates, delete: deletes });
    return `    ${path}: ${counts.flatMap(([word, count]) => (count > 0 ? [counted(count, word)] : [])).join(', ')}`;
  });
  return otherChanges > 0 ? [...lines, `    other subtrees: ${counted(otherChanges, 'change')}`] : lines;
}

function sequenceLines({ sequences, otherSequentialCreates: others }: Losses): string[] {
  if (sequences.length === 0) return [];
  return [
    'These sequence numbers may be handed out again:',
    ...sequences.map(({ path, first, last }) => `  ${path}: ${sequenceText(first)} to ${sequenceText(last)}`),
    ...(others > 0 ? [`  other parents: ${counted(others, 'number')}`] : []),
  ];
}

function unconfirmedLines(unconfirmed: BuildPlan['unconfirmed']): string[] {
  if (unconfirmed === null) return [];
  const text = endText({ kind: 'unconfirmed', zxid: unconfirmed.from, laterZxid: unconfirmed.to });
  return [
    `Note: ${text} That is normal. But if other members continued without this one, build from one of them.`,
  ];
}

export function planLines({ lost, warnings, ...plan }: BuildPlan): string[] {
  const { transactions, unreadableTransactions: unreadable, lastZxid } = lost;
  return [
    `Source: ${plan.source}`,
    `State: after transaction ${plan.zxid} (${timeText(plan.at ?? 0)}), ${counted(plan.znodes, 'znode')}`,
    `New epoch: ${plan.epoch} (zxid ${plan.newZxid}). The source's highest is ${plan.sourceEpoch}.`,
    'This will be lost:',
    lastZxid === null
      ? '  no transaction of the source'
      : `  ${counted(transactions, 'transaction')} of the source, up to ${lastZxid}`,
    ...subtreeLines(lost),
    ...(unreadable > 0 ? [`  at least ${counted(unreadable, 'more transaction')} that cannot be read`] : []),
    `  ${counted(lost.sessions, 'session')} and ${counted(lost.ephemerals, 'ephemeral znode')}`,
    '  any write that the source lacks; its sequence numbers may be handed out again',
    ...sequenceLines(lost),
    ...warnings.map(({ message, isUncertain }) => `${isUncertain ? 'Uncertain' : 'Warning'}: ${message}`),
    ...unconfirmedLines(plan.unconfirmed),
  ];
}

export function resultLines({ folders, isUncertain }: BuildResult): string[] {
  if (folders.length === 0) return ['This was a dry run. Nothing was written.'];
  return [
    `Wrote and verified ${folders.join(', ')}.`,
    ...(isUncertain ? ['The state is uncertain: see above.'] : []),
    'Next: stop all members. On each, move version-2 aside in dataDir and dataLogDir, and copy the contents of its new',
    "folder into dataDir, owned by the server's user. Start all, and run zkData recover verify (docs/operate/recovery.md).",
  ];
}
