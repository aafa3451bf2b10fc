import 'server-only';
import { spans } from '@/lib/api/measures';
import { probeModeOf } from '@/lib/config/probe-mode';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { probeResultsOf } from '@/lib/services/core/latency/own-probes';
import { currentLatencyOf } from '@/lib/services/core/probes/current-latency';
import { meanBetween, slowMs, type Timed, wordsMs } from '@/lib/services/core/probes/impact/slow-signs';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import { answering, isEarly, metricGap } from './member-gaps';
import type { ReadingGap } from './reading-gap';

/** The gaps in response times. After a restart of the console, slowness needs several readings to be found again. */

/** The number of recent readings and probes in which a slow one may continue the problem. */
const recentCount = 3;

function mayBeSlow({ readings }: MemberTrail, what: Timed): boolean {
  if (readings.length < 2) return true;
  return (
    (meanBetween(readings.at(-1 - recentCount) ?? readings[0]!, readings.at(-1)!, what)?.ms ?? 0) >= slowMs
  );
}

/** For the times that the members count themselves. */
export const meanTimeGap =
  (what: Timed): ReadingGap =>
  (cluster, problem, now) => {
    const isPending = answering(cluster, problem.member).some(
      (trail) => isEarly(problem, trail, now) && mayBeSlow(trail, what),
    );
    return (
      metricGap(spans[what].count)(cluster, problem, now) ??
      (isPending ? localize('whyUnchecked.notYet') : null)
    );
  };

/** For the times of the console's four-letter words. */
export const answerTimesGap: ReadingGap = (cluster, problem, now) => {
  const isPending = (trail: MemberTrail): boolean =>
    isEarly(problem, trail, now) && trail.readings.slice(-recentCount).some((one) => wordsMs(one) >= slowMs);
  return answering(cluster, problem.member).some(isPending) ? localize('whyUnchecked.notYet') : null;
};

function hasSlowProbe(cluster: ClusterSettings, { name }: MemberTrail): boolean {
  const results = probeResultsOf(cluster, name)(probeModeOf(cluster) === 'writes' ? 'write' : 'sync');
  return results.slice(-recentCount).some(({ ms }) => ms >= slowMs);
}

/**
 * Slow writes are found in the members' counters or by the latency probe. The other source shows their end only if it
 * has timed a write: a sync misses most slow writes, and an idle member counts none.
 */
export const writeLatencyGap: ReadingGap = (cluster, problem, now) => {
  const trails = answering(cluster, problem.member);
  if (trails.length === 0) return null;
  const wasProbed = problem.lastWords()['timed'] !== undefined;
  const isMeasured = ({ name, readings }: MemberTrail): boolean => {
    const { write, sync } = currentLatencyOf(cluster, name);
    return write !== null || (wasProbed ? sync !== null : readings.at(-1)!.updateCount !== null);
  };
  if (!trails.some(isMeasured)) return localize('whyUnchecked.latency');
  const isPending = (trail: MemberTrail): boolean =>
    isEarly(problem, trail, now) && (mayBeSlow(trail, 'update') || hasSlowProbe(cluster, trail));
  return trails.some(isPending) ? localize('whyUnchecked.notYet') : null;
};
