import type { CurrentLatency, LatencyFigure } from '@/lib/api/latency';
import { spans } from '@/lib/api/measures';
import { contradictsMean } from '@/lib/api/member-facts/contradicted-mean';
import { isSwitchBetween, type ProbeReading } from './reading';
import type { Measurement, ProbeKind } from '@/lib/services/core/latency/measurements';

/** Chooses the figures of current latency: a member's own mean if it has one that the probe does not contradict, or else the probe. Pure. */

interface Timing {
  readonly now: number;
  readonly everyMs: number;
  /** The round trip between the console and the member. */
  readonly networkMs?: number | null;
  /** Whether the writes after a reading at this time include the opening of the latency probe's first sessions. */
  readonly precedesSetUp?: (at: number) => boolean;
}

/** Readings are a little earlier or later than planned. */
const intervalShare = 0.8;

/** A figure is current for one missed sample, and the wait for a member that hangs. */
const currentForMs = ({ everyMs }: Timing): number => 2 * everyMs + 5_000;

/** The mean over the last sampling interval, or over up to two more if that had no request. */
function meanOf(
  readings: readonly ProbeReading[],
  span: 'read' | 'update',
  timing: Timing,
): LatencyFigure | null {
  const { sum, count } = spans[span];
  const last = readings.at(-1);
  if (last === undefined || last[sum] === null || last[count] === null) return null;
  if (timing.now - last.at > currentForMs(timing)) return null;
  let figure: LatencyFigure | null = null;
  let after = last;
  for (let index = readings.length - 2; index >= 0; index -= 1) {
    const before = readings[index]!;
    if (before[sum] === null || before[count] === null) continue;
    const isReset = before[sum] > after[sum]! || before[count] > after[count]!;
    if (isReset || isSwitchBetween(before, last)) break;
    if (last.at - before.at > currentForMs(timing) + timing.everyMs) break;
    if (span === 'update' && timing.precedesSetUp?.(before.at) === true) break;
    const requests = last[count] - before[count];
    const ms = (last[sum] - before[sum]) / requests;
    if (requests > 0)
      figure = { ms, source: 'member', from: before.at, to: last.at, count: requests, atLeast: false };
    if (figure !== null && last.at - before.at >= intervalShare * timing.everyMs) break;
    after = before;
  }
  return figure;
}

function slowestOfLastSample(results: readonly Measurement[]): Measurement | undefined {
  const last = results.filter(({ sample }) => sample === results.at(-1)!.sample);
  return last.sort((left, right) => right.ms - left.ms)[0];
}

export function latencyOf(
  readings: readonly ProbeReading[],
  resultsOf: (kind: ProbeKind) => readonly Measurement[],
  timing: Timing,
): CurrentLatency {
  const role = readings.at(-1)?.role;
  const probed = (kind: ProbeKind): LatencyFigure | null => {
    const last = slowestOfLastSample(resultsOf(kind));
    if (last === undefined || timing.now - last.to > currentForMs(timing)) return null;
    if (last.isUnresolved === true) return null;
    // The last reply of a member that has stopped serving says nothing about now.
    if (role === 'down' || role === 'looking' || role === 'readOnly') return null;
    return { ms: last.ms, source: 'probe', from: last.from, to: last.to, count: 1, atLeast: last.atLeast };
  };
  // A member counts a request when it ends, so its mean does not show those that hang.
  const best = (kind: ProbeKind, span: 'read' | 'update'): LatencyFigure | null => {
    const mean = meanOf(readings, span, timing);
    const probe = probed(kind);
    if (mean === null || probe === null) return mean ?? probe;
    const isWorse = probe.atLeast
      ? probe.ms > mean.ms
      : contradictsMean(probe.ms, mean.ms, timing.networkMs ?? null);
    return isWorse ? probe : mean;
  };
  const sync = probed('sync');
  // The probe sends nothing while its sync hangs, so an older and faster write latency would be misleading.
  const write = best('write', 'update');
  const isOutdated = sync?.atLeast === true && write !== null && write.ms < sync.ms;
  return { read: best('read', 'read'), write: isOutdated ? null : write, sync };
}
