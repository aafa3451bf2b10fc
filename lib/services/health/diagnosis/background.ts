import 'server-only';
import type { Problem } from '@/lib/api/problems';
import { subjectOf } from '@/lib/api/problem-kinds';
import { clock } from '@/lib/config/clock';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { isLargeFleet } from '@/lib/services/core/meter/large-fleet';
import type { MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { followLogs } from '@/lib/services/ensemble/logs/member-logs';
import { problemsOf } from './diagnosis';

/**
 * The problems for alerts and the timeline. A diagnosis costs as much as the probes behind it, so in a large fleet a
 * quiet cluster is diagnosed only once a minute. A member that fails, restarts or changes its role ends that at once.
 */

const restMs = 60_000;
/** Younger problems may be brief, and must not seem to last long enough for an alert. */
const settledMs = 120_000;
const slowProbeMs = 100;

const serves = ({ reading }: MemberRow): boolean =>
  reading !== null &&
  reading.up &&
  reading.fault === null &&
  reading.probeMs - (reading.lateMs ?? 0) < slowProbeMs;

const stateOf = (row: MemberRow): string => `${row.reading?.role} ${row.since} ${row.starts.at(-1)}`;

export class DiagnosisPace {
  private problems: Problem[] = [];
  private states = '';
  private subjects = '';
  private changedAt = 0;
  private period = NaN;

  /** `offsetMs` spreads the clusters over the minute. */
  constructor(private readonly offsetMs: number) {}

  read(rows: readonly MemberRow[], now: number, diagnose: () => Problem[]): Problem[] {
    const period = Math.floor((now + this.offsetMs) / restMs);
    const states = rows.every(serves) ? rows.map(stateOf).join() : '';
    const isSettled = this.problems.length === 0 || now - this.changedAt >= settledMs;
    if (period === this.period && states !== '' && states === this.states && isSettled) return this.problems;
    this.problems = diagnose();
    const subjects = this.problems.map((problem) => `${problem.kind} ${subjectOf(problem)}`).join();
    if (subjects !== this.subjects) this.changedAt = now;
    this.period = period;
    this.states = states;
    this.subjects = subjects;
    return this.problems;
  }
}

const paces = perCluster(
  'diagnosisPaces',
  (_: ClusterSettings) => new DiagnosisPace(Math.random() * restMs),
  'forget',
);

/** Also starts to read the logs that may explain them. An alert fires later, and then has the cause. */
export function backgroundProblemsOf(cluster: ClusterSettings): Problem[] {
  const problems = isLargeFleet()
    ? paces(cluster).read(clusterProber(cluster).list(), clock.now(), () => problemsOf(cluster))
    : problemsOf(cluster);
  followLogs(
    cluster,
    problems.filter(({ candidates = [] }) => candidates.length > 0),
  );
  return problems;
}
