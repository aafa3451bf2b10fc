import { spanNames, spans, type CounterName, type FindingName } from '@/lib/api/measures';
import type { Reading } from '@/lib/services/core/probes/reading';
import { isRestart } from './restarts';

/** What happened at a member between readings, and not since it started. Pure. */

/** A member that does not answer within this time is noted with it; one that refuses connections is not there to be late. */
const silentMs = 2_000;

/** Whether the second reading goes on counting where the first stopped, as far as the member tells. */
function wentOn(before: Reading, after: Reading): boolean {
  if (before.uptimeMs === null || after.uptimeMs === null) return true;
  return !isRestart(before.uptimeMs, after.uptimeMs, after.at - before.at);
}

/**
 * Averages of each interval that ended after a time; none where there was no request, and none across a restart or a reset. A
 * reading that failed has no counts: what waited meanwhile is in the next one.
 */
function averages(
  readings: readonly Reading[],
  since: number,
  { sum, count }: { readonly sum: CounterName; readonly count: CounterName },
): number[] {
  const found: number[] = [];
  let after: Reading | null = null;
  for (let index = readings.length - 1; index >= 0; index -= 1) {
    const before = readings[index]!;
    if (before[sum] === null || before[count] === null) continue;
    if (after !== null) {
      const [added, times] = [after[sum]! - before[sum], after[count]! - before[count]];
      if (times > 0 && added >= 0 && wentOn(before, after)) found.push(added / times);
    }
    if (before.at <= since) break;
    after = before;
  }
  return found;
}

/** What readings after a time show, in order of time; older ones are where their intervals begin. */
export function findingsOf(
  readings: readonly Reading[],
  since: number,
): Partial<Record<FindingName, number>> {
  const found: Partial<Record<FindingName, number>> = {};
  const recent = readings.slice(readings.findLastIndex(({ at }) => at <= since) + 1);
  const probes = recent.filter(({ up, probeMs }) => up || probeMs >= silentMs);
  if (probes.length > 0) found.probeMs = Math.max(...probes.map(({ probeMs }) => probeMs));
  for (const name of spanNames) {
    const values = averages(readings, since, spans[name]);
    if (values.length > 0) found[`${name}Worst`] = Math.max(...values);
  }
  return found;
}
