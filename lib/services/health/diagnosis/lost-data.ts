import type { ZxidRegression } from '@/lib/api/overview';
import { dayMs } from '@/lib/base/duration';
import type { DataLoss, DataLossWatch } from '@/lib/services/core/probes/data-loss';
import { observed } from '@/lib/services/core/probes/observations';
import type { OutageRecord } from '../recovery/record';
import { withReasoning } from './candidates';
import type { ProblemDetector } from './facts';
import { outageProblem } from './outages';

/** Reports that the cluster has less or other data than before. Pure. */

/** It is the first line for long enough that the next shift sees it, and a note for the rest of the week. */
const firstLineMs = dayMs;
const noteMs = 7 * dayMs;
/** The console's session finds a loss later than its probes, because the members refuse it at first. */
const sameLossMs = 600_000;

/** Returns the newer of the losses that the probes and the console's session found. */
export function latestLoss(watch: DataLossWatch, setBack: ZxidRegression | null): DataLoss | null {
  const probed = watch.loss;
  if (
    setBack === null ||
    watch.wasMixedAt(setBack.at) ||
    (probed !== null && setBack.at - probed.at < sameLossMs)
  )
    return probed;
  const { at, from, to } = setBack;
  const isBack = BigInt(to) < BigInt(from);
  const seen = isBack
    ? observed('zxidBack', null, 'session', at, { from, to })
    : observed('otherZnodes', null, 'session', at, {});
  return { at, evidence: [seen] };
}

/**
 * A rebuilt ensemble has data again, and a zxid that clients accept, so earlier losses are over. Its older tree may have
 * other top-level znodes. That is expected if the members were seen stopped, and may be another ensemble if not.
 */
export function lossAfterRebuild(loss: DataLoss | null, rebuilt: OutageRecord['rebuilt']): DataLoss | null {
  if (loss === null || rebuilt === null) return loss;
  const isOther = loss.evidence.every(({ kind }) => kind === 'otherZnodes');
  if (isOther && Math.abs(loss.at - rebuilt.at) < sameLossMs)
    return { ...loss, isExpected: rebuilt.wasStopped };
  return loss.at < rebuilt.at ? null : loss;
}

export const lostData: ProblemDetector<'dataLost'> = ({ dataLoss, now, logs }) => {
  if (dataLoss === null || now - dataLoss.at >= noteMs) return [];
  const { at: since, evidence } = dataLoss;
  if (dataLoss.isExpected === true) {
    const words = { how: 'rebuilt', refuses: 'no' };
    const note = outageProblem(now, { kind: 'dataLost', tone: 'note', since, value: 1, words });
    return [withReasoning(note, evidence, [], logs)];
  }
  const find = (wanted: string) => evidence.find(({ kind }) => kind === wanted);
  const [back, emptied] = [find('zxidBack'), find('emptied')];
  const words = { how: emptied ? 'empty' : back ? 'older' : 'other', refuses: back ? 'yes' : 'no' };
  const tone = now - since < firstLineMs ? 'danger' : 'note';
  const hypotheses = [
    { cause: 'emptyStart', supporting: [emptied] },
    { cause: 'olderCopy', supporting: emptied ? [] : [back] },
    { cause: 'otherEnsemble', supporting: [find('otherZnodes')] },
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
