import 'server-only';
import type { AlertsResponse, PastProblem } from '@/lib/api/alerts';
import { byUrgency } from '@/lib/api/problem-ranking';
import type { Problem } from '@/lib/api/problems';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { problemsOf } from '../diagnosis/diagnosis';
import { problemWithinMasks } from '../diagnosis/masked-problems';
import { problemWithin } from '../diagnosis/shown-problems';
import { withBurstsCut } from '../periods/bursts';
import { periodsMax, PeriodStore } from '../periods/period-store';
import { consoleProblemWithin, withConsoleProblems } from './console-problems';
import { heartbeatView } from './heartbeat';
import { assumedUrl } from './links';
import { keyOf, noCluster } from './notices';
import { visibleSilences } from './silences';
import { visibleTargets } from './target-views';
import { uncheckedProblems, withUncheckedProblems } from './unchecked-problems';

const pastDays = 30;
const pastMax = 200;

/** Returns the periods that the viewer may see, and that are not among the `current` problems. */
function pastProblems(
  cluster: string,
  now: number,
  current: readonly Problem[],
  within: (problem: Problem) => Problem | null,
): PastProblem[] {
  const ongoing = new Set(current.map((problem) => keyOf({ ...problem, cluster })));
  // The newest period of an unchecked problem has ended only for lack of readings.
  const unchecked = new Set(current.flatMap((one) => (one.unchecked ? keyOf({ ...one, cluster }) : [])));
  return new PeriodStore(metricsDatabase())
    .list(cluster, { from: now - pastDays * 86_400_000, to: now, limit: periodsMax })
    .flatMap(({ problem: stored, began, seen, ended }) => {
      const problem = within(problemWithinMasks(cluster, stored));
      const key = keyOf({ ...stored, cluster });
      if (unchecked.delete(key) || problem === null || (ended === null && ongoing.has(key))) return [];
      return { problem, began, ended: ended ?? seen };
    });
}

/** Returns what the Alerts page shows to the caller. */
export function alertsPage(cluster: ClusterSettings): AlertsResponse {
  const { id } = cluster;
  const now = clock.now();
  const viewer = currentViewer(id);
  const found = withConsoleProblems(withUncheckedProblems(problemsOf(cluster, viewer), id, viewer), id);
  const problems = [
    ...found,
    ...uncheckedProblems(noCluster, found, (one) => consoleProblemWithin(one, id)),
  ].sort(byUrgency);
  const past = withBurstsCut([
    ...pastProblems(id, now, problems, (problem) => problemWithin(problem, viewer)),
    ...pastProblems(noCluster, now, problems, (problem) => consoleProblemWithin(problem, id)),
  ]);
  const managesMembers = viewer.reach.hasAll('members');
  const seesTargets = managesMembers || viewer.reach.hasAll('read');
  return {
    problems,
    past: past.slice(0, pastMax),
    pastDays,
    isPastCut: past.length > pastMax,
    silences: managesMembers ? visibleSilences(cluster) : null,
    targets: seesTargets ? visibleTargets(id) : null,
    heartbeat: seesTargets ? heartbeatView(managesMembers) : null,
    assumedUrl: seesTargets && consoleHost().settings.access.publicUrl === null ? assumedUrl() : null,
    refreshedAt: now,
  };
}
