import { dayMs } from '@/lib/base/duration';
import { withReasoning } from '../../evidence/candidates';
import type { Facts, ProblemDetector } from '../../facts/facts';
import { outageProblem } from './outages';

/** Reports that the cluster has less or other data than before. Pure. */

/** It is the first line for long enough that the next shift sees it, and a note for the rest of the week. */
const firstLineMs = dayMs;
const noteMs = 7 * dayMs;

/** Whether a member has yet to reach this zxid. Until then, it refuses the clients that have seen it. */
function isBelow(rows: Facts['rows'], zxid: string): boolean {
  const serving = rows.flatMap(({ reading }) => reading?.zxid ?? []);
  const known = serving.length > 0 ? serving : rows.flatMap(({ lastZxid }) => lastZxid ?? []);
  return known.length === 0 || known.some((own) => BigInt(own) < BigInt(zxid));
}

export const lostData: ProblemDetector<'dataLost'> = ({ dataLoss, rows, now, logs }) => {
  if (dataLoss === null || now - dataLoss.at >= noteMs) return [];
  const { at: since, evidence } = dataLoss;
  if (dataLoss.isExpected === true) {
    const words = { how: 'rebuilt', refuses: 'no' };
    const note = outageProblem(now, { kind: 'dataLost', tone: 'note', since, value: 1, words });
    return [withReasoning(note, evidence, [], logs)];
  }
  const find = (wanted: string) => evidence.find(({ kind }) => kind === wanted);
  const back = find('zxidBack');
  const emptied = find('emptied');
  const isAcknowledged = dataLoss.isAcknowledged === true;
  const words = {
    how: emptied ? 'empty' : back ? 'older' : 'other',
    refuses: back?.kind === 'zxidBack' && isBelow(rows, back.values.from) ? 'yes' : 'no',
    intended: isAcknowledged ? 'yes' : 'no',
    lossAt: String(since),
  };
  const tone = now - since < firstLineMs && !isAcknowledged ? 'danger' : 'note';
  const hypotheses = [
    { cause: 'emptyStart' },
    { cause: 'olderCopy' },
    { cause: 'otherEnsemble' },
    ...(back === undefined && emptied !== undefined ? [{ cause: 'deletedByClient' } as const] : []),
  ] as const;
  return [
    withReasoning(
      outageProblem(now, { kind: 'dataLost', tone, since, value: 1, words }),
      evidence,
      hypotheses,
      logs,
    ),
  ];
};
