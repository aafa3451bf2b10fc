import 'server-only';
import type { Coverage } from '@/lib/api/reading';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { clusterProber } from '@/lib/services/core/probes/prober';
import type { MemberAnswer } from '@/lib/services/core/probes/query-member';
import { availabilityNow } from '@/lib/services/core/probes/quorum/quorum-now';
import { hasTreeCopy } from '@/lib/services/core/trees/source';
import { firstSettings } from '../members/settings-monitor';
import { coverageOf, type MemberList } from './coverage';

/** The sampler probes more often than this, so a reading rarely causes a probe. */
const probeAgeMaxMs = 60_000;
/** Only a reading right after the console's start waits for the members' ids. */
const idsWaitMs = 5_000;

/** Returns the coverage of one answer per listed member, in the order of the connection string. */
export async function currentCoverage<Answer>(
  cluster: ClusterSettings,
  results: readonly MemberAnswer<Answer>[],
  entriesOf: (answer: Answer) => MemberList['entries'],
): Promise<Coverage> {
  const lists = results.map(({ answer, source }): MemberList => {
    if (answer === null) return { state: 'failed', entries: [] };
    return { state: source.truncated ? 'truncated' : 'whole', entries: entriesOf(answer) };
  });
  // After a failure, nothing can make the lists complete, and a hung member would delay them again.
  if (lists.every(({ state }) => state === 'whole')) {
    if (isFrozen(cluster)) return 'complete';
    const readings = await clusterProber(cluster).refresh(probeAgeMaxMs);
    if (readings.values().some(({ role }) => role !== 'standalone'))
      await firstSettings(cluster, clock.now(), idsWaitMs);
  }
  return coverageOf(lists, availabilityNow(cluster), hasTreeCopy(cluster) ? 1 : 0);
}
