import 'server-only';
import type { MemberView, OverviewResponse } from '@/lib/api/overview';
import { problemKinds } from '@/lib/api/problem-kinds';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { sendsAlerts } from '../alerts/alerts';
import { visibleSilences } from '../alerts/silences';
import { withConsoleProblems } from '../alerts/console-problems';
import { withUncheckedProblems } from '../alerts/unchecked-problems';
import { backupProblems } from '@/lib/services/bulk/backups/views';
import { differencesOf, healthOf } from '../diagnosis/diagnosis';
import { reasoningWithin, verdictEvidence } from '../diagnosis/evidence/evidence';
import { watchNearLimits } from '../diagnosis/facts/limit-facts';
import { consoleCost } from '@/lib/services/tree/live/feeds';
import { overview } from '@/lib/services/core/probes/overview';
import { availabilityNow } from '@/lib/services/core/probes/quorum/quorum-now';
import { readLogsFor } from '@/lib/services/ensemble/logs/member-logs';
import { firstSettings } from '@/lib/services/ensemble/members/settings-monitor';
import { runningRestart } from './running-restart';

/** The zxid would reveal to a user who sees only part of the tree when others write. */
const withoutZxid = (member: MemberView): MemberView => ({
  ...member,
  zxid: null,
  lastSeen: { ...member.lastSeen, zxid: null },
});

export async function visibleOverview(cluster: ClusterSettings): Promise<OverviewResponse> {
  const current = await overview(cluster, consoleCost(cluster).browsers, () =>
    firstSettings(cluster, clock.now()),
  );
  watchNearLimits(cluster);
  const viewer = currentViewer(cluster.id);
  const { reach } = viewer;
  const { findings, criteria } = healthOf(cluster, viewer);
  for (const { candidates: causes, member } of findings)
    if (causes?.some(({ status }) => status === 'possible')) readLogsFor(cluster, member);
  const seesTree = reach.hasAll('read');
  const offersSample = seesTree && reach.hasAll('members');
  // The zxids of different ensembles cannot be compared.
  const areUnrelated = findings.some(({ kind }) => kind === 'strangers');
  const differing = findings.filter(({ kind }) => kind === 'dataDiffers').map(({ member }) => member);
  const members = current.members.map((one) =>
    areUnrelated
      ? { ...one, lag: null }
      : differing.includes(one.name)
        ? { ...one, hasDifferentData: true }
        : one,
  );
  const evidence = verdictEvidence(availabilityNow(cluster));
  const { candidates = [] } =
    findings.find((one) => one.tone !== 'note' && one.candidates !== undefined) ?? {};
  const problems = withUncheckedProblems(
    findings.filter(({ tone }) => tone !== 'note'),
    cluster.id,
    viewer,
    // The verdict rests only on current readings.
    ({ kind }) => problemKinds[kind].verdict === 'none',
  );
  return {
    ...current,
    members: seesTree ? members : members.map(withoutZxid),
    verdict: reasoningWithin({ evidence, candidates }, reach),
    criteria,
    restart: runningRestart(cluster),
    emptyTree: offersSample ? current.emptyTree : null,
    sampleLoaded: offersSample ? current.sampleLoaded : null,
    problems: withConsoleProblems(problems, cluster.id),
    notes: findings.filter(({ tone }) => tone === 'note'),
    differences: differencesOf(cluster),
    silences: sendsAlerts() && reach.hasAll('members') ? visibleSilences(cluster) : null,
    backups: backupProblems(cluster),
  };
}
