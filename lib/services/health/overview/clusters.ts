import 'server-only';
import type { Viewer } from '@/lib/access/viewer';
import type {
  ClusterHealth,
  ClustersQuery,
  ClustersResponse,
  ClusterView,
  SessionView,
} from '@/lib/api/clusters';
import { withoutReasoning } from '@/lib/api/causes';
import { downSubjectsOf } from '@/lib/api/down-subjects';
import { criteriaIn } from '@/lib/api/health-criteria';
import { membersUpOf } from '@/lib/api/members-up';
import type { Problem } from '@/lib/api/problems';
import { redundancyOf } from '@/lib/api/redundancy';
import { affectsVerdict, ensembleStatusOf, growthOf, toneForPrograms, verdictOf } from '@/lib/api/verdict';
import { memberName } from '@/lib/base/connection-string';
import { consoleHost } from '@/lib/config/host';
import { probeModeOf } from '@/lib/config/probe-mode';
import type { ClusterSettings } from '@/lib/config/settings';
import { standbyState } from '@/lib/config/standby';
import { changeRefusal, currentPermissions } from '@/lib/services/core/access/decide';
import { currentRulePaths } from '@/lib/services/core/access/rule-paths';
import { currentGrants } from '@/lib/services/core/access/grants';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { healthOf } from '../diagnosis/diagnosis';
import { activeJobs } from '@/lib/services/bulk/jobs/lifecycle/read-jobs';
import { availabilityFigureOf } from '@/lib/services/core/probes/impact/impact-monitor';
import { clusterLatencyOf } from '@/lib/services/core/probes/current-latency';
import { blindSpotsOf, roleOf } from '@/lib/services/core/probes/readings/member-row';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { availabilityNow } from '@/lib/services/core/probes/quorum/quorum-now';
import { isKeeper } from '@/lib/services/core/clusters/member-versions';
import { knownCluster, knownClusters } from '@/lib/services/core/clusters/find';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { applicationCount } from '../lenses/views';
import { visibleConsoleProblems, withConsoleProblems } from '../alerts/console-problems';
import { withUncheckedProblems } from '../alerts/unchecked-problems';
import { runningRestart } from './running-restart';
import { shortNamesOf } from '../recovery/short-names';
import { snapshotView } from './snapshot-view';
import { isStaleReading } from './stale-reading';

const problemsMax = 5;

function verdictView(health: Parameters<typeof verdictOf>[0]): ClusterHealth['verdict'] {
  const verdict = verdictOf(health);
  const { title, line } = verdict;
  const tone = toneForPrograms(verdict);
  const { voters, votersUp } = ensembleStatusOf(health);
  const unchecked = criteriaIn('unchecked', health.criteria);
  return { title, tone, votersDown: voters - votersUp, growth: growthOf(health), unchecked, line };
}

function criticalCountOf(cluster: string, problems: readonly Problem[], viewer: Viewer): number {
  const listed = withConsoleProblems(withUncheckedProblems(problems, cluster, viewer), cluster);
  return listed.filter(({ tone }) => tone === 'danger').length;
}

function clusterHealth(
  settings: ClusterSettings,
  viewer: Viewer,
  restart: ClusterView['restart'],
  isAlone: boolean,
): ClusterHealth | null {
  const rows = clusterProber(settings).list();
  const readings = rows.flatMap(({ reading }) => reading ?? []);
  if (readings.length < rows.length) return null;
  const highest = (figure: 'znodes' | 'dataBytes' | 'latencyAvg'): number | null => {
    const values = readings.flatMap((reading) => reading[figure] ?? []);
    return values.length === 0 ? null : Math.max(...values);
  };
  const at = Math.min(...readings.map((reading) => reading.at));
  const versions = rows.flatMap(({ reading, lastUp }) => reading?.version ?? lastUp?.reading.version ?? []);
  const { findings, criteria } = healthOf(settings, viewer);
  const problems = findings.filter(({ tone }) => tone !== 'note').map(withoutReasoning);
  const { members, quorum } = availabilityNow(settings);
  const counted = members.map(({ name, presence }, index) => ({ name, presence, up: readings[index]!.up }));
  const { up, count: listed, isLowerBound } = membersUpOf(counted, quorum);
  return {
    at,
    members: listed,
    up,
    isUpLowerBound: isLowerBound,
    isShared: rows.every(({ sharedAt }) => sharedAt !== null),
    // A proxy accepts connections and closes them when its member is gone.
    down: members
      .filter(({ row, contact }) => row.reading?.up === false || contact.kind === 'closes')
      .filter(({ presence, isRemoved }) => presence !== 'serving' && !isRemoved)
      .map(({ name }) => name),
    leader:
      rows.find(
        ({ reading, sharedAt }) =>
          sharedAt === null && (reading?.role === 'leader' || reading?.role === 'standalone'),
      )?.name ?? null,
    looking: rows.some((row) => roleOf(row) === 'looking'),
    problem: problems[0] ?? null,
    problems: problems.slice(0, problemsMax),
    problemCount: problems.length,
    otherProblemCount: problems.filter((problem) => !affectsVerdict(problem)).length,
    downSubjects: downSubjectsOf(problems) ?? undefined,
    criticalCount: isAlone ? criticalCountOf(settings.id, problems, viewer) : undefined,
    verdict: verdictView({
      members: rows.map((row, index) => {
        return { name: row.name, role: roleOf(row), up: readings[index]!.up, blindSpots: blindSpotsOf(row) };
      }),
      notes: findings.filter(({ tone }) => tone === 'note').map(withoutReasoning),
      quorum,
      criteria,
      problems,
      restart,
    }),
    isStale: isStaleReading(at),
    serving: members.filter(({ presence }) => presence === 'serving').length,
    redundancy: quorum.mode === 'ensemble' && quorum.writes === 'yes' ? redundancyOf(quorum) : null,
    unlistedVoters: Math.max(
      0,
      (quorum.voters ?? quorum.votersUp ?? 0) - listed,
      quorum.unlisted.length - (quorum.observersUnlisted ?? 0),
    ),
    versions: [...new Set(versions)].sort(),
    znodes: highest('znodes'),
    dataBytes: highest('dataBytes'),
    latencyMs: highest('latencyAvg'),
    latency: clusterLatencyOf(settings),
    availability: availabilityFigureOf(settings),
  };
}

const changing = ['edit', 'delete', 'acl', 'jobs', 'members', 'clients'] as const;

function mayChange(cluster: string): boolean {
  const access = currentPermissions(cluster);
  return changing.some((permission) => access.has(permission));
}

/** Hides the latest zxid from a user who sees only part of the tree, because it reveals when others write. */
function sessionFor(settings: ClusterSettings): SessionView {
  const view = clusterSession(settings).view();
  return currentPermissions(settings.id).hasAll('read') ? view : { ...view, zxid: '0x0' };
}

/** Returns the view of a cluster for browsers: its names and its session state, without secrets. `isAlone` adds what is too costly for a list. */
export function clusterView(
  settings: ClusterSettings,
  viewer = currentViewer(settings.id),
  isAlone = false,
): ClusterView {
  const restart = runningRestart(settings);
  return {
    id: settings.id,
    label: settings.label,
    color: settings.color,
    labels: settings.labels,
    source: settings.source,
    production: settings.production,
    readOnly: settings.readOnly,
    standby: standbyState().reason ?? undefined,
    refusesChanges: changeRefusal(settings) ?? (mayChange(settings.id) ? null : 'noRight'),
    grants: currentGrants(settings.id),
    requireReason: settings.requireReason,
    probes: probeModeOf(settings),
    approvalPaths: currentRulePaths('approval', settings.id),
    maskedPaths: currentRulePaths('masked', settings.id),
    bundled: settings.bundled,
    members: settings.members.map(memberName),
    shortNames: shortNamesOf(settings),
    keepers: settings.members.map(memberName).filter((member) => isKeeper(settings.id, member)),
    chroot: settings.chroot,
    tls: settings.tls !== null,
    authSchemes: [
      ...(settings.sasl === null && settings.kerberos === null ? [] : ['sasl']),
      ...settings.credentials.map((credential) => credential.scheme),
    ],
    saslUser: settings.sasl?.username ?? settings.kerberos?.principal ?? null,
    usesKerberos: settings.kerberos !== null,
    session: sessionFor(settings),
    health: clusterHealth(settings, viewer, restart, isAlone),
    restart,
    applications: applicationCount(settings),
    jobs: activeJobs(settings),
    ...(settings.snapshot && { snapshot: snapshotView(settings) }),
  };
}

/** The fields of the whole list besides `clusters`. */
export function listDetails(): Omit<ClustersResponse, 'clusters'> {
  const consoleProblems = visibleConsoleProblems(knownClusters(1)[0]?.id ?? '');
  return { version: consoleHost().version, ...(consoleProblems.length > 0 && { consoleProblems }) };
}

export function listClusters(query: ClustersQuery = {}): ClustersResponse {
  const name = query.name?.toLowerCase() ?? '';
  const isNamed = ({ id, label }: ClusterSettings) =>
    [id, label].some((text) => text.toLowerCase().includes(name));
  const listed =
    query.id === undefined ? knownClusters(query.limit, isNamed) : [knownCluster(query.id) ?? []].flat();
  const details = Object.keys(query).length === 0 ? listDetails() : { version: consoleHost().version };
  const clusters = listed.map((one) => clusterView(one, currentViewer(one.id), query.id !== undefined));
  return { clusters, ...details };
}
