import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { isConsoleKind, silenceSubject } from '@/lib/api/problem-kinds';
import type { Silence } from '@/lib/api/problems';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { retentionNow } from '@/lib/config/retention-clock';
import { accessibleSchedules } from '@/lib/services/bulk/backups/schedules';
import { currentActor } from '@/lib/services/core/access/actor';
import { currentPermissions, requireSettings } from '@/lib/services/core/access/decide';
import { mayChangeSettings } from '@/lib/services/core/access/person';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { listedClusters } from '@/lib/config/listed-clusters';
import { clusterChecks } from '../checks/rounds';
import { seesCheck } from '../checks/sources';
import { noCluster } from './rounds';

export type ClusterSilence = Silence & {
  readonly cluster: string;
  /** A user expired its copy in Alertmanager. It still applies to the other targets. */
  readonly isExpiredByUser?: boolean;
};

/** Browsers and Alertmanager cannot format every time that the API accepts. */
const latestEnd = Date.UTC(2200, 0);

/** Returns the silences of all clusters, and of the console's own problems. */
export function activeSilences(now: number): ClusterSilence[] {
  const rows = journalDatabase()
    .prepare<ClusterSilence & { expiredByUser: number }>(
      "SELECT cluster, kind, nullif(member, '') AS member, min(until, ?) AS until, expiredByUser FROM silences WHERE until > ?",
    )
    .all(latestEnd, now);
  return rows.map(({ expiredByUser, ...one }) => ({ ...one, isExpiredByUser: expiredByUser === 1 }));
}

/** Alertmanager itself forgets that after some days, or with its storage. It is noted again in the next check if the disk is full. */
export function noteExpiredByUser({ cluster, kind, member, until }: ClusterSilence): void {
  const update = journalDatabase().prepare(
    'UPDATE silences SET expiredByUser = 1 WHERE cluster = ? AND kind = ? AND member = ? AND min(until, ?) = ?',
  );
  tryWrite(() => update.run(cluster, kind, member ?? '', latestEnd, until));
}

/** A problem of the console concerns all clusters, so `members` in one of them is not enough. */
const maySilenceConsole = (): boolean =>
  mayChangeSettings(currentActor().person) ||
  listedClusters(consoleHost().settings).every(({ id }) => currentPermissions(id).hasAll('members'));

/** The silence of a check or of a backup reveals its name. */
function seesSilence(cluster: ClusterSettings, { kind, member }: Silence): boolean {
  if (isConsoleKind(kind)) return maySilenceConsole();
  if (kind === 'backupFailing')
    return (
      currentPermissions(cluster.id).hasAll('backups') ||
      accessibleSchedules(cluster).some(({ name }) => name === member)
    );
  if (silenceSubject(kind) !== 'check') return true;
  const viewer = currentViewer(cluster.id);
  const known = clusterChecks(cluster).checks.find(({ check }) => check.name === member);
  return known === undefined ? viewer.readsAll : seesCheck(viewer, known.check);
}

export const visibleSilences = (cluster: ClusterSettings): Silence[] =>
  activeSilences(clock.now()).flatMap(({ cluster: id, isExpiredByUser: _, ...one }) =>
    (id === cluster.id || id === noCluster) && seesSilence(cluster, one) ? one : [],
  );

/** Silences an alert until a time. A time in the past ends the silence. */
export function silence(cluster: ClusterSettings, wanted: Silence): Silence[] {
  const { kind, member, until } = wanted;
  if (isConsoleKind(kind) && !maySilenceConsole()) requireSettings();
  if (!seesSilence(cluster, wanted))
    throw kind === 'backupFailing'
      ? new ApiError('UNKNOWN_BACKUP', `The cluster ${cluster.id} has no such backup schedule.`)
      : new ApiError('UNKNOWN_CHECK', `The cluster ${cluster.id} has no such check.`);
  const db = journalDatabase();
  db.prepare('DELETE FROM silences WHERE until <= ?').run(retentionNow());
  db.prepare('INSERT OR REPLACE INTO silences (cluster, kind, member, until) VALUES (?, ?, ?, ?)').run(
    isConsoleKind(kind) ? noCluster : cluster.id,
    kind,
    member ?? '',
    until,
  );
  return visibleSilences(cluster);
}
