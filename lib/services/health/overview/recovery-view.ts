import 'server-only';
import type { ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import type { LastServed, RecoveryMember, RecoveryResponse } from '@/lib/api/recovery';
import { dayMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { epochOf } from '@/lib/protocol/zxid';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { overview } from '@/lib/services/core/probes/overview';
import { clusterProber, ensembleHistoryOf } from '@/lib/services/core/probes/prober';
import type { Availability, JudgedMember } from '@/lib/services/core/probes/quorum/quorum';
import { availabilityNow } from '@/lib/services/core/probes/quorum/quorum-now';
import { firstSettings } from '@/lib/services/ensemble/members/settings-monitor';
import { findingsOf } from '../diagnosis/diagnosis';
import { ruleOf } from '../diagnosis/problem-rules';
import type { EnsembleLayout } from '../recovery/layout';
import {
  epochStep,
  hasLostData,
  isLoss,
  isServing,
  isStopped,
  persistentZnodes,
  type OutageRecord,
} from '../recovery/record';
import { isStandalone } from '../recovery/start-advice';
import { recoveryMonitor } from '../recovery/recovery-monitor';

/** How long a stop or an outage without consequences is shown after its end. */
const recentMs = 3_600_000;

type MemberFacts = Omit<RecoveryMember, 'advice' | 'isUnseen'>;

const isMemberFailure = ({ kind }: Problem): boolean => ruleOf(kind)?.isMemberFailure === true;

function stateOf({ row: { reading }, presence }: JudgedMember): RecoveryMember['state'] {
  if (reading === null) return 'unknown';
  if (isServing(reading) || presence === 'serving') return 'serving';
  return isStopped(reading) ? 'stopped' : reading.up ? 'running' : 'unknown';
}

function situationOf({ members, quorum }: Availability, problems: readonly Problem[]) {
  const has = (wanted: ProblemKind) => problems.some(({ kind }) => kind === wanted);
  const states = members.filter(({ isRemoved }) => !isRemoved).map(stateOf);
  if (members.some(({ row }) => row.reading === null)) return 'reading';
  if (has('strangers')) return 'strangers';
  if (states.every((state) => state === 'stopped')) return 'stopped';
  // No step of the recovery helps members that serve and hang. Their hosts must be checked.
  if (has('writesStalled')) return 'unreachable';
  if (quorum.writes === 'no' || has('noLeader')) return 'noQuorum';
  if (!states.includes('serving')) return 'unreachable';
  if (has('dataLost')) return 'dataLost';
  const { voters, votersUp, votersUnknown = 0, unlisted } = quorum;
  const lacksUnlisted = unlisted.length > 0 && (votersUp ?? Infinity) + votersUnknown < (voters ?? 0);
  const isComplete = states.every((state) => state === 'serving') && !lacksUnlisted && !has('memberStalled');
  return isComplete && !problems.some(isMemberFailure) ? 'healthy' : 'memberFailing';
}

function shownOutage({ open, last }: OutageRecord, now: number) {
  if (open !== null) return { ...open, end: null };
  if (last === null) return null;
  const { at, isRebuilt, outcome } = last.end;
  return now - at < (isRebuilt || isLoss(outcome) ? dayMs : recentMs) ? last : null;
}

/** Without the id of every listed member, any of these servers might be one of them. */
function unlistedMembers({ members, servers }: EnsembleLayout): MemberFacts[] {
  const ids = Object.values(members).map(({ serverId }) => serverId);
  const nothingSeen = {
    dataDir: null,
    dataLogDir: null,
    lastServed: null,
    beforeOutage: null,
    stoppedAt: null,
  };
  return servers
    .filter(({ id }) => !ids.includes(null) && !ids.includes(id))
    .map(({ id, ...server }) => ({
      ...server,
      ...nothingSeen,
      name: `server.${id}`,
      serverId: id,
      state: 'unlisted',
      isFailing: false,
    }));
}

function epochsOf(cluster: ClusterSettings, { highest }: OutageRecord): RecoveryResponse['epochs'] {
  const seen = [
    ...(highest === null ? [] : [epochOf(BigInt(highest.zxid))]),
    ...ensembleHistoryOf(cluster)
      .terms(1)
      .flatMap(({ epoch }) => epoch ?? []),
  ];
  return seen.length === 0 ? null : { highest: Math.max(...seen), suggested: Math.max(...seen) + epochStep };
}

function kindOf(cluster: ClusterSettings, layout: EnsembleLayout, record: OutageRecord) {
  if (cluster.snapshot !== undefined) return 'snapshot';
  if (layout.isKeeper) return 'keeper';
  return isStandalone({ layout, record }) ? 'standalone' : 'ensemble';
}

export async function visibleRecovery(cluster: ClusterSettings): Promise<RecoveryResponse> {
  const monitor = recoveryMonitor(cluster);
  await overview(cluster, 0, () => firstSettings(cluster, clock.now()));
  const now = clock.now();
  monitor.update(now);
  const { layout, record } = monitor;
  const viewer = currentViewer(cluster.id);
  const { reach } = viewer;
  const problems = findingsOf(cluster, viewer).filter(({ tone }) => tone !== 'note');
  const availability = availabilityNow(cluster);
  const situation = situationOf(availability, problems);
  // The user is waiting for members to stop or start.
  if (situation !== 'healthy') clusterProber(cluster).probeEarly();
  const outage = shownOutage(record, now);
  const shown = (one: LastServed | undefined): LastServed | null =>
    one === undefined ? null : { at: one.at, role: one.role, zxid: reach.hasAll('read') ? one.zxid : null };
  const seesFolders = reach.hasAll('members') && cluster.snapshot === undefined;
  const listed = availability.members.map((one, index): MemberFacts => {
    const { name } = one;
    const { serverId = null, dataDir = null, dataLogDir = null } = layout.members[name] ?? {};
    const stop = record.stops[name];
    return {
      name,
      host: cluster.members[index]!.host,
      address: name,
      serverId,
      isObserver:
        layout.servers.find(({ id }) => id === serverId)?.isObserver ??
        record.served[name]?.role === 'observer',
      dataDir: seesFolders ? dataDir : null,
      dataLogDir: seesFolders ? dataLogDir : null,
      state: stateOf(one),
      isFailing: problems.some((problem) => problem.member === name && isMemberFailure(problem)),
      lastServed: shown(record.served[name]),
      beforeOutage: shown(outage?.before[name]),
      stoppedAt: stop !== undefined && now - (stop.until ?? now) < recentMs ? stop.at : null,
    };
  });
  const kind = kindOf(cluster, layout, record);
  const unlisted = kind === 'standalone' ? [] : unlistedMembers(layout);
  const advice = monitor.startAdvice(
    now,
    unlisted.map(({ name }) => name),
  );
  const current = listed.filter(({ name }) => !availability.quorum.removed?.includes(name));
  const members = [...current, ...unlisted].map((one) => ({
    ...one,
    advice: advice[one.name] ?? null,
    isUnseen: one.state !== 'serving' && monitor.continuity.inHistory?.has(one.name) === false,
  }));
  return {
    at: now,
    kind,
    isBundled: cluster.bundled,
    chroot: cluster.chroot,
    situation,
    members,
    epochs: epochsOf(cluster, record),
    outage: outage && {
      since: outage.since,
      incidentSince: outage.incidentSince ?? outage.since,
      hasLostData: hasLostData(record),
      stoppedAt: outage.stoppedAt,
      znodes: persistentZnodes(outage.before),
      end: outage.end,
    },
  };
}
