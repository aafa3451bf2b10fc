import { minuteMs } from '@/lib/base/duration';

/** The results of one member's latency probe. */

export const probeKinds = ['sync', 'read', 'write'] as const;
export type ProbeKind = (typeof probeKinds)[number];

export interface Measurement {
  /** The scheduled time of its sample. */
  readonly sample: number;
  /** When the request was sent, and when it ended. */
  readonly from: number;
  readonly to: number;
  /** The time spent in the member, without the network's round trip and the console's own delay. */
  readonly ms: number;
  /** It has no reply, so `ms` is a lower bound. */
  readonly atLeast: boolean;
  /** The round trip was still overestimated, and subtracting it left 0. The request was fast, but `ms` must not be shown. */
  readonly isUnresolved?: boolean;
}

/** One member's results, oldest first. */
export type ProbeResults = (kind: ProbeKind) => readonly Measurement[];

/** A request that took this long has waited for something. */
export const waitedMs = 30;
const keptCount = 8;
/** A series of slow requests is kept longer, because its start is the start of the problem. */
const slowKeptMs = 15 * minuteMs;

/** Returns the measurements with a new one, oldest first. */
export function withMeasurement(all: readonly Measurement[], added: Measurement): readonly Measurement[] {
  const kept = [...all, added];
  const first = kept.findIndex(
    ({ ms, to }, index) =>
      kept.length - index <= keptCount || (ms >= waitedMs && added.to - to <= slowKeptMs),
  );
  return first === 0 ? kept : kept.slice(first);
}
