import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { isConsoleKind, silenceSubject } from '@/lib/api/problem-kinds';
import type { Silence } from '@/lib/api/problems';
import { isSystem } from '@/lib/api/applications/systems';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { retentionNow } from '@/lib/config/retention-clock';
import { accessibleSchedules } from '@/lib/services/bulk/backups/schedules';
import { currentActor } from '@/lib/services/core/access/actor';
import { currentPermissions, requireSettings } from '@/lib/services/core/access/decide';
import { mayChangeSettings } from '@/lib/services/core/access/person';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { listedClusters } from '@/lib/config/listed-clusters';
import { clusterChecks } from '../checks/rounds';
import { seesCheck } from '../checks/sources';
import { problemsOf } from '../diagnosis/diagnosis';
import { problemWithin } from '../diagnosis/shown-problems';
import { PeriodStore } from '../periods/period-store';
import { noCluster } from './notices';

export type ClusterSilence = Silence & {
  readonly cluster: string;
  /** A user expired its copy in Alertmanager. It still applies to the other targets. */
  readonly isExpiredByUser?: boolean;
};

/** Browsers and Alertmanager cannot format every time that the API accepts. */
const latestEnd = Date.UTC(2200, 0);

/** A check's name is one line, so its znode can follow on the next. */
const storedSubject = ({ member, target }: Silence): string =>
  target === undefined ? (member ?? '') : `${member}\n${target}`;

function withTarget<Row extends Silence>(row: Row): Row {
  const [member, target] = row.kind === 'check' ? (row.member?.split('\n') ?? []) : [];
  return member === undefined || target === undefined ? row : { ...row, member, target };
}

/** Returns the silences of all clusters, and of the console's own problems. */
export function activeSilences(now: number): ClusterSilence[] {
  const rows = journalDatabase()
    .prepare<ClusterSilence & { expiredByUser: number }>(
      "SELECT cluster, kind, nullif(member, '') AS member, min(until, ?) AS until, expiredByUser FROM silences WHERE until > ?",
    )
    .all(latestEnd, now);
  return rows.map(({ expiredByUser, ...one }) =>
    withTarget({ ...one, isExpiredByUser: expiredByUser === 1 }),
  );
}

/** Alertmanager itself forgets that after some days, or with its storage. It is noted again in the next check if the disk is full. */
export function noteExpiredByUser(expired: ClusterSilence): void {
  const { cluster, kind, until } = expired;
  const update = journalDatabase().prepare(
    'UPDATE silences SET expiredByUser = 1 WHERE cluster = ? AND kind = ? AND member = ? AND min(until, ?) = ?',
  );
  tryWrite(() => update.run(cluster, kind, storedSubject(expired), latestEnd, until));
}

/** A problem of the console concerns all clusters, so `members` in one of them is not enough. */
const maySilenceConsole = (): boolean =>
  mayChangeSettings(currentActor().person) ||
  listedClusters(consoleHost().settings).every(({ id }) => currentPermissions(id).hasAll('members'));

/** Whether the caller may see the subject's current problem, or else its last one. */
function seesSubject(cluster: ClusterSettings, kind: string, name: string): boolean {
  const viewer = currentViewer(cluster.id);
  if (viewer.reach.hasAll('read')) return true;
  const last = new PeriodStore(metricsDatabase()).last(cluster.id, kind, name);
  if (last !== null && problemWithin(last.problem, viewer) !== null) return true;
  return problemsOf(cluster, viewer).some((one) => one.kind === kind && one.target === name);
}

/** The silence of a check, a backup or a system's subject reveals its name. */
function seesSilence(cluster: ClusterSettings, { kind, member }: Silence): boolean {
  if (isConsoleKind(kind)) return maySilenceConsole();
  if (kind === 'backupFailing')
    return (
      currentPermissions(cluster.id).hasAll('backups') ||
      accessibleSchedules(cluster).some(({ name }) => name === member)
    );
  if (isSystem(kind)) return member === null || seesSubject(cluster, kind, member);
  if (silenceSubject(kind) !== 'check') return true;
  const viewer = currentViewer(cluster.id);
  const known = clusterChecks(cluster).checks.find(({ check }) => check.name === member);
  return known === undefined ? viewer.readsAll : seesCheck(viewer, known.check);
}

export const visibleSilences = (cluster: ClusterSettings): Silence[] =>
  activeSilences(clock.now()).flatMap(({ cluster: id, isExpiredByUser: _, ...one }) =>
    (id === cluster.id || id === noCluster) && seesSilence(cluster, one) ? one : [],
  );

function unknownSubject({ id }: ClusterSettings, kind: string): ApiError {
  if (isSystem(kind))
    return new ApiError('FORBIDDEN', `You don't have the "read" permission for this problem's znodes.`, {
      right: 'read',
    });
  return kind === 'backupFailing'
    ? new ApiError('UNKNOWN_BACKUP', `The cluster ${id} has no such backup schedule.`)
    : new ApiError('UNKNOWN_CHECK', `The cluster ${id} has no such check.`);
}

/** Silences an alert until a time. A time in the past ends the silence. */
export function silence(cluster: ClusterSettings, wanted: Silence): Silence[] {
  const { kind, member, target, until } = wanted;
  if (target !== undefined && (kind !== 'check' || member === null))
    throw new ApiError(
      'BAD_REQUEST',
      `Only the silence of a check takes a target. For ${kind}, put the subject's name in member.`,
    );
  if (isConsoleKind(kind) && !maySilenceConsole()) requireSettings();
  if (!seesSilence(cluster, wanted)) throw unknownSubject(cluster, kind);
  const db = journalDatabase();
  db.prepare('DELETE FROM silences WHERE until <= ?').run(retentionNow());
  db.prepare('INSERT OR REPLACE INTO silences (cluster, kind, member, until) VALUES (?, ?, ?, ?)').run(
    isConsoleKind(kind) ? noCluster : cluster.id,
    kind,
    storedSubject(wanted),
    until,
  );
  return visibleSilences(cluster);
}
