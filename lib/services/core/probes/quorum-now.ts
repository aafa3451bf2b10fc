import 'server-only';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import type { EnsembleConfig } from './ensemble-config';
import type { MemberRow } from './member-row';
import { notServing, type MemberTrail } from './not-serving';
import { ensembleHistoryOf, clusterProber } from './prober';
import { quorumView, type QuorumView } from './quorum';
import { restartLoop } from './restart-loop';

export function trailsOf(cluster: ClusterSettings): MemberTrail[] {
  const history = ensembleHistoryOf(cluster);
  return clusterProber(cluster)
    .list()
    .map(({ name }) => ({ name, readings: history.trailOf(name).list() }));
}

export function quorumNow(cluster: ClusterSettings, config: EnsembleConfig | null): QuorumView {
  const rows = clusterProber(cluster).list();
  const idle = new Set(notServing(trailsOf(cluster), rows).map(({ name }) => name));
  const members = rows.map((row, index) => ({
    row,
    member: cluster.members[index]!,
    servesNothing: idle.has(row.name),
  }));
  const view = quorumView(members, config);
  // A member in a restart loop gives no fault tolerance, even if it is running right now.
  const isUnsteady = (row: MemberRow) =>
    row.reading?.up === true && !idle.has(row.name) && restartLoop(row, rows, clock.now()) !== null;
  const unsteady = rows.filter((row) => row.lastRole !== 'observer' && isUnsteady(row)).length;
  return view.canLose === null ? view : { ...view, canLose: Math.max(0, view.canLose - unsteady) };
}
