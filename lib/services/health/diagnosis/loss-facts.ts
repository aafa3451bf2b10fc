import type { ZxidRegression } from '@/lib/api/overview';
import type { DataLoss, DataLossWatch } from '@/lib/services/core/probes/data-loss';
import { observed } from '@/lib/services/core/probes/observations';
import type { OutageRecord } from '../recovery/record';

/** Selects the loss of data that the diagnosis reports. Pure. */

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
