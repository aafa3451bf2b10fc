import { spanNames, spans, type CounterName, type FindingName } from '@/lib/api/measures';
import { isSwitchBetween, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { isRestart } from './restarts';

/** Computes a member's metrics between readings, as opposed to totals since its start. */

/** A failed probe's time is recorded only if it took this long. A refused connection is not slowness. */
const silentMs = 2_000;

/** Whether the counters continued between two readings, as far as the uptime shows. */
function isContinuous(before: ProbeReading, after: ProbeReading): boolean {
  if (isSwitchBetween(before, after)) return false;
  if (before.uptimeMs === null || after.uptimeMs === null) return true;
  return !isRestart(before.uptimeMs, after.uptimeMs, after.at - before.at);
}

/**
 * Returns the average of each interval that ended after `since`, except those without requests or across a restart or
 * reset. A failed reading has no counters, so the next one includes its interval.
 */
function averages(
  readings: readonly ProbeReading[],
  since: number,
  { sum, count }: { readonly sum: CounterName; readonly count: CounterName },
): number[] {
  const found: number[] = [];
  let after: ProbeReading | null = null;
  for (let index = readings.length - 1; index >= 0; index -= 1) {
    const before = readings[index]!;
    if (before[sum] === null || before[count] === null) continue;
    if (after !== null) {
      const added = after[sum]! - before[sum];
      const times = after[count]! - before[count];
      if (times > 0 && added >= 0 && isContinuous(before, after)) found.push(added / times);
    }
    if (before.at <= since) break;
    after = before;
  }
  return found;
}

/** Summarizes the readings after `since`. They must be in time order. Older ones only mark where intervals begin. */
export function summarizeReadings(
  readings: readonly ProbeReading[],
  since: number,
): Partial<Record<FindingName, number>> {
  const found: Partial<Record<FindingName, number>> = {};
  const recent = readings.slice(readings.findLastIndex(({ at }) => at <= since) + 1);
  const probes = recent.filter(({ up, probeMs }) => up || probeMs >= silentMs);
  if (probes.length > 0)
    found.probeMs = Math.max(...probes.map(({ probeMs, lateMs = 0 }) => Math.max(0, probeMs - lateMs)));
  for (const name of spanNames) {
    const values = averages(readings, since, spans[name]);
    if (values.length > 0) found[`${name}Worst`] = Math.max(...values);
  }
  return found;
}
