import type { ZxidRegression } from '@/lib/api/overview';
import type { DataLoss, DataLossMonitor } from '@/lib/services/core/probes/leaders/data-loss';
import { observed } from '@/lib/services/core/probes/quorum/observations';
import type { OutageRecord } from '../../recovery/record';

/** Selects the loss of data that the diagnosis reports. Pure. */

/** The console's session finds a loss later than its probes, because the members refuse it at first. */
const sameLossMs = 600_000;
/** A session that is not refused can find it one probe earlier. */
const probeLagMs = 15_000;

/** A user has acknowledged the loss that was found at `lossAt`. That covers every report of a loss up to `until`. */
export interface Acknowledgement {
  readonly lossAt: number;
  readonly until: number;
  /** Only the probes had found the loss, so the session's next report is about the same one. */
  readonly awaitsSession: boolean;
}

export function acknowledgementOf(
  loss: DataLoss,
  setBack: ZxidRegression | null,
  now: number,
): Acknowledgement {
  const isFound = setBack !== null && setBack.at >= loss.at - probeLagMs;
  return { lossAt: loss.at, until: Math.max(now, loss.at), awaitsSession: !isFound };
}

/** Extends an acknowledgement to the session's report of the same loss. Otherwise it returns the same object. */
export function acknowledgementAfter(
  known: Acknowledgement | null,
  probed: DataLoss | null,
  setBack: ZxidRegression | null,
): Acknowledgement | null {
  if (known === null || !known.awaitsSession || setBack === null || setBack.at <= known.until) return known;
  const isSame = setBack.at - known.lossAt < sameLossMs && (probed?.at ?? 0) <= known.until;
  return { ...known, until: isSame ? setBack.at : known.until, awaitsSession: false };
}

/** Returns the newer of the losses that the probes and the console's session found. */
export function latestLoss(
  monitor: DataLossMonitor,
  setBack: ZxidRegression | null,
  acknowledgedUntil = -Infinity,
): DataLoss | null {
  const probed = monitor.loss;
  const isSame = (earlier: DataLoss, { at }: ZxidRegression): boolean =>
    at - earlier.at < sameLossMs && !(earlier.at <= acknowledgedUntil && acknowledgedUntil < at);
  const isProbed =
    setBack === null || monitor.wasMixedAt(setBack.at) || (probed !== null && isSame(probed, setBack));
  const loss = isProbed ? probed : lossOf(setBack);
  return loss !== null && loss.at <= acknowledgedUntil ? { ...loss, isAcknowledged: true } : loss;
}

function lossOf({ at, from, to }: ZxidRegression): DataLoss {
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
