import 'server-only';
import type { AgreementView } from '@/lib/api/members';
import { memberName, type Member } from '@/lib/base/connection-string';
import { memberUrlOf } from '@/lib/config/member-url';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { waitAtMost } from '@/lib/config/wait-at-most';
import { epochOf } from '@/lib/protocol/zxid';
import { isKeeper, releaseNeededFor } from '@/lib/services/core/clusters/member-versions';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { clusterDialer } from '@/lib/services/core/clusters/dialer';
import { numberOf, parseSrvr } from '@/lib/services/core/command-output/state';
import { sendFourLetterWord } from '@/lib/services/core/four-letter/send';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { every } from '@/lib/services/core/periodic/every';
import { adminTarget, proofOf } from '@/lib/services/core/probes/sources/admin-server';
import type { MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { servesInEnsemble } from '@/lib/services/core/probes/quorum/observations';
import { probeTimeoutMs } from '@/lib/services/core/probes/sources/probe-member';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { unprovenMetrics } from '@/lib/services/core/probes/sources/prometheus';
import { queryMember } from '@/lib/services/core/probes/query-member';
import { lastEnsembleConfig } from '@/lib/services/core/probes/membership/read-config';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import type { DigestLog } from '../members/digests';
import { hashQuery, monitorQuery } from '../members/members-reading';
import type { Monitor } from '../members/pace';
import { DataComparison, type ServingMembers } from './comparison';
import { compareMembers, pauseAfter, type RoundPorts } from './round';

/** The one comparison of a cluster's data, for the diagnosis and the Members page. */

/** Limits the rounds that restarts, elections and suspicions start. */
const gapMinMs = 10_000;
const pageWaitMs = 2_500;
const stateBytesMax = 16_384;

const isComparable = ({ reading, sharedAt }: MemberRow): boolean =>
  reading !== null && reading.zxid !== null && servesInEnsemble(reading) && sharedAt === null;

/** Reads a member's metrics from the source of its last probe. */
async function metricsOf(
  cluster: ClusterSettings,
  member: Member,
  { source }: ProbeReading,
): Promise<Monitor | null> {
  if (source === 'srvr') return null;
  if (source !== 'prometheus') return (await queryMember(cluster, member, monitorQuery)).answer;
  const target = adminTarget(cluster, member);
  const url = memberUrlOf(cluster.metricsProvider, cluster.members, member);
  return url !== null && proofOf(target, url).isCurrent ? unprovenMetrics(url, target.dialer) : null;
}

function portsOf(cluster: ClusterSettings, serving: ServingMembers): RoundPorts {
  const memberOf = (name: string) => cluster.members.find((member) => memberName(member) === name)!;
  const limits = { dialer: clusterDialer(cluster), timeoutMs: probeTimeoutMs, bytesMax: stateBytesMax };
  return {
    async state(name) {
      const reply = await sendFourLetterWord(memberOf(name), 'srvr', limits).catch(() => null);
      const { zxid, nodeCount } = parseSrvr(reply?.text ?? '');
      return zxid === null ? null : { zxid, znodes: nodeCount };
    },
    async monitor(name) {
      const answer = await metricsOf(cluster, memberOf(name), serving.get(name)!);
      return {
        ephemerals: numberOf(answer?.get('ephemerals_count')),
        dataBytes: numberOf(answer?.get('approximate_data_size')),
        mismatches: numberOf(answer?.get('digest_mismatches_count')),
      };
    },
    async digests(name) {
      if (isKeeper(cluster.id, name) || releaseNeededFor('hash', serving.get(name)!.version) !== null)
        return null;
      return (await queryMember(cluster, memberOf(name), hashQuery)).answer;
    },
    transact: () => clusterSession(cluster).causeTransactions(),
  };
}

class AgreementMonitor {
  private readonly comparison: DataComparison;
  private pauseMs: number | null = null;
  private readonly loop = every(
    'comparingMembers',
    () => this.pauseMs,
    () => this.compare(),
  );
  private running: Promise<void> | null = null;
  private comparedAt = -Infinity;
  private undecided = 0;
  private serving: ServingMembers = new Map();
  /** Since when each member has served, as far as the probes show. */
  private runs = new Map<string, number>();
  private situation = '';

  constructor(private readonly cluster: ClusterSettings) {
    this.comparison = new DataComparison(cluster.members.map(memberName));
  }

  /** Returns the current result, and starts a round if the last probes give a reason for one. */
  poll(now: number): AgreementView {
    const situation = this.readProbes(now);
    const isNew = situation !== this.situation;
    const isDue = isNew || (this.undecided === 0 && this.comparison.isSuspicious);
    if (isDue && this.running === null && Math.abs(now - this.comparedAt) >= gapMinMs) {
      this.situation = situation;
      this.undecided = 0;
      this.loop.runIn(0);
    }
    return this.comparison.view();
  }

  /** Runs a round with the digests that the Members page has just read, unless one is running. */
  async compareWith(logs: ReadonlyMap<string, DigestLog | null>): Promise<void> {
    const round = this.compare(logs).then(() => this.loop.runIn(this.pauseMs!));
    await waitAtMost(pageWaitMs, round);
  }

  /** Returns a text that changes with each restart and election, because members get different data in those. */
  private readProbes(now: number): string {
    const all = clusterProber(this.cluster).list();
    const rows = all.every(({ reading }) => reading !== null) ? all.filter(isComparable) : [];
    const runs = new Map(rows.map(({ name, since, starts }) => [name, Math.max(since, ...starts.slice(-1))]));
    for (const [name, since] of this.runs)
      if ((runs.get(name) ?? Infinity) > since) this.comparison.forgetEqual(name);
    this.runs = runs;
    this.serving = new Map(rows.map(({ name, reading }) => [name, reading!]));
    const servers = Math.max(all.length, lastEnsembleConfig(this.cluster)?.servers.length ?? 0);
    this.comparison.addProbes(this.serving, servers, now);
    return rows
      .map(({ name, reading }) => `${name} ${runs.get(name)} ${epochOf(BigInt(reading!.zxid!))}`)
      .join();
  }

  private compare(logs?: ReadonlyMap<string, DigestLog | null>): Promise<void> {
    this.running ??= this.round(logs).finally(() => (this.running = null));
    return this.running;
  }

  private async round(logs: ReadonlyMap<string, DigestLog | null> | undefined): Promise<void> {
    const { cluster, comparison } = this;
    const at = (this.comparedAt = clock.now());
    this.situation = this.readProbes(at);
    const ports = portsOf(cluster, this.serving);
    if (logs !== undefined) ports.digests = async (name) => logs.get(name) ?? null;
    try {
      await asPurpose(cluster.id, 'probe', () => compareMembers(comparison, this.serving, ports, at));
    } finally {
      const isOpen = comparison.isSuspicious || comparison.view().result === 'pending';
      this.undecided = isOpen ? this.undecided + 1 : 0;
      this.pauseMs = pauseAfter(comparison, this.undecided);
    }
  }

  stop(): void {
    this.loop.stop();
  }
}

export const agreementMonitor = perCluster(
  'agreementMonitors',
  (cluster: ClusterSettings) => new AgreementMonitor(cluster),
  (monitor) => monitor.stop(),
);
