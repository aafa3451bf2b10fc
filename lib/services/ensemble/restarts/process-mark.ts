import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';

/** Detects whether a member runs the same process. Members do not report that: elections reset even the uptime. */

export interface ProcessMark {
  /** It began to serve between these times. Null before ZooKeeper 3.6, or without `mntr`. */
  readonly began: { readonly earliest: number; readonly latest: number } | null;
  /** Counted since it began to serve. */
  readonly packets: number | null;
  /** How often the process joined a leader. */
  readonly joins: number | null;
  /** Counted since the process started. */
  readonly counters: readonly (number | null)[];
}

/** Clocks of different hosts drift apart. */
const slackMs = 500;

export function markOf(reading: ProbeReading): ProcessMark {
  const { at, probeMs, uptimeMs, elections, observerSyncs } = reading;
  return {
    began: uptimeMs === null ? null : { earliest: at - uptimeMs, latest: at + probeMs - uptimeMs },
    packets: reading.packetsReceived,
    joins: elections === null ? null : elections + (observerSyncs ?? 0),
    counters: [reading.answerBytes, reading.connects, reading.fsyncCount],
  };
}

const fell = (before: number | null, after: number | null = null): boolean =>
  before !== null && after !== null && after < before;

/** It restarted, or it lost its leader and joined again. */
export function hasRejoined(before: ProcessMark, after: ProcessMark): boolean {
  if (before.began === null || after.began === null) return fell(before.packets, after.packets);
  return after.began.earliest > before.began.latest + slackMs;
}

/** Returns null if it began to serve again and the cause, an election or a restart, cannot be determined. */
export function isNewProcess(before: ProcessMark, after: ProcessMark, wasGone: boolean): boolean | null {
  const isTimed = before.began !== null && after.began !== null;
  if (!hasRejoined(before, after)) return wasGone && !isTimed;
  if (wasGone || before.counters.some((count, index) => fell(count, after.counters[index]))) return true;
  return before.joins === null || after.joins === null ? null : after.joins <= before.joins;
}
