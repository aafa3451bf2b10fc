import 'server-only';
import type { FolderState } from '@/lib/api/metrics';
import { consoleHost } from '@/lib/config/host';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import type { MemberRow } from '@/lib/services/core/probes/readings/member-row';
import { clusterProber } from '@/lib/services/core/probes/prober';
import { evidenceGapMs, folderGrowth, growsMs, isInterrupted, type FolderGrowth } from './folder-growth';
import { foldersKeptMs, FolderStore } from './folder-store';
import type { FolderSizes, reportedSizes } from './reported-sizes';

/** Stores the folder sizes that come with the members' settings, and judges them once per reading. */

export type FolderReport = NonNullable<ReturnType<typeof reportedSizes>>;

interface FolderReadings {
  readonly states: Map<string, FolderState>;
  /** Null if the rows have changed since they were judged. */
  growing: readonly FolderGrowth[] | null;
}

const readingsOf = perCluster(
  'folderMonitors',
  (_: ClusterSettings): FolderReadings => ({ states: new Map(), growing: null }),
  'forget',
);

/** A snapshot has a Stat, an ACL id and two lengths for each znode, besides its path and value. */
const znodeBytes = 80;

/** All members have the same tree, so those that answer speak for the others. */
const snapshotBytesOf = (rows: readonly MemberRow[]): number =>
  Math.max(
    0,
    ...rows.map(
      ({ lastUp }) => (lastUp?.reading.dataBytes ?? 0) + (lastUp?.reading.znodes ?? 0) * znodeBytes,
    ),
  );

function logError({ id }: ClusterSettings, error: unknown): void {
  const fields = { event: 'folderSizesFailed', cluster: id, err: error };
  consoleHost().log.warn(fields, 'the sizes of data folders could not be stored or read');
}

export function noteFolders(
  cluster: ClusterSettings,
  at: number,
  reports: ReadonlyMap<string, FolderReport>,
): void {
  if (hasEnded(cluster)) return;
  const readings = readingsOf(cluster);
  const sizes = new Map<string, FolderSizes>();
  for (const [member, report] of reports) {
    if (typeof report !== 'string') sizes.set(member, report);
    readings.states.set(
      member,
      typeof report === 'string' ? report : report.isShared ? 'shared' : 'separate',
    );
  }
  readings.growing = null;
  try {
    new FolderStore(metricsDatabase()).add(cluster.id, at, sizes);
  } catch (error) {
    logError(cluster, error);
  }
}

function judge(cluster: ClusterSettings, now: number): FolderGrowth[] | null {
  const members = clusterProber(cluster).list();
  // The size of the tree is unknown before the first answer.
  if (members.every(({ lastUp }) => lastUp === null)) return null;
  try {
    const rowsOf = (spanMs: number, beganFrom?: number) =>
      Map.groupBy(
        new FolderStore(metricsDatabase()).list(cluster.id, now - spanMs, now, beganFrom),
        ({ member }) => member,
      );
    const recent = rowsOf(growsMs, now - growsMs);
    if (members.every(({ name }) => isInterrupted(recent.get(name) ?? []))) return [];
    const rows = rowsOf(foldersKeptMs);
    return members.flatMap(({ name }) => folderGrowth(rows.get(name) ?? [], snapshotBytesOf(members)) ?? []);
  } catch (error) {
    logError(cluster, error);
    return [];
  }
}

/** Returns the members whose folders only grow, as far as recent readings show. */
export function growingFolders(cluster: ClusterSettings, now: number): FolderGrowth[] {
  // It purges hourly. But each start of the console adds a preallocated log, which stays until snapshots follow.
  if (cluster.bundled) return [];
  const readings = readingsOf(cluster);
  readings.growing ??= judge(cluster, now);
  return readings.growing?.filter(({ seen }) => now - seen <= evidenceGapMs) ?? [];
}

export const folderStates = (cluster: ClusterSettings): Record<string, FolderState> =>
  Object.fromEntries(readingsOf(cluster).states);
