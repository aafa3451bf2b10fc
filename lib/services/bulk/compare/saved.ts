import 'server-only';
import { randomUUID } from 'node:crypto';
import { seesSources } from '@/lib/access/viewer';
import { ApiError } from '@/lib/api/errors';
import type { SavedComparison, SavedResponse, SavedRun, SavedView } from '@/lib/api/saved-comparisons';
import { parseStoredOrNull } from '@/lib/base/stored-json';
import { BackupCalendar, systemTimeZone } from '@/lib/config/backup-calendar';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentActor, backgroundActor, type Actor } from '@/lib/services/core/access/actor';
import { storedActor } from '@/lib/services/core/access/stored-actor';
import { currentViewer } from '@/lib/services/core/access/viewer';
import {
  comparedSources,
  comparisonRuns,
  driftedSince,
  forgetRuns,
  putComparison,
  removeComparison,
  savedComparisons,
  type StoredComparison,
  type StoredRun,
} from '@/lib/services/core/databases/comparison-store';
import { checkRules } from './comparisons';
import { openSides } from './sides';

const savedMax = 100;

/** A comparison is hidden from callers who may not see all of both sides. */
const sees = (cluster: ClusterSettings, { settings }: StoredComparison): boolean =>
  seesSources(currentViewer(cluster.id), comparedSources(settings));

export function calendarOf({ when, timeZone }: SavedComparison): BackupCalendar | null {
  const calendar = when === null ? null : BackupCalendar.of(when, timeZone);
  return typeof calendar === 'string' ? null : calendar;
}

/** Returns the time of the next scheduled run. The first is due at once, to show that the comparison works. */
export function dueAt(cluster: string, { id, settings, changedAt }: StoredComparison): number | null {
  const calendar = calendarOf(settings);
  if (calendar === null) return null;
  const [last] = comparisonRuns(cluster, id);
  return last === undefined ? Math.min(changedAt, clock.now()) : calendar.after(last.at);
}

export const actorOf = ({ actor }: StoredComparison): Actor =>
  parseStoredOrNull(storedActor, actor, 'author of a comparison') ?? backgroundActor;

/** Whether masked values are equal is a fact about them, so only a user who may reveal them learns it. */
function shownRun(cluster: ClusterSettings, { revealed, ...run }: StoredRun): SavedRun {
  const viewer = currentViewer(cluster.id);
  const mayReveal = revealed?.roots.every((root) =>
    viewer.permissionsIn(root.cluster).below('reveal', root.path),
  );
  return revealed !== undefined && mayReveal ? { ...run, counts: revealed.counts } : run;
}

function viewOf(cluster: ClusterSettings, one: StoredComparison, running: ReadonlySet<string>): SavedView {
  const runs = comparisonRuns(cluster.id, one.id).map((run) => shownRun(cluster, run));
  return {
    ...one.settings,
    id: one.id,
    last: runs[0] ?? null,
    driftedSince: driftedSince(runs),
    running: running.has(one.id),
    nextAt: dueAt(cluster.id, one),
  };
}

export function listSaved(cluster: ClusterSettings, running: ReadonlySet<string>): SavedResponse {
  const seen = savedComparisons(cluster.id).filter((one) => sees(cluster, one));
  return { comparisons: seen.map((one) => viewOf(cluster, one, running)), timeZone: systemTimeZone() };
}

export function findSaved(cluster: ClusterSettings, id: string): StoredComparison {
  const found = savedComparisons(cluster.id).find((one) => one.id === id);
  if (found !== undefined && sees(cluster, found)) return found;
  throw new ApiError('UNKNOWN_JOB', 'This saved comparison no longer exists.', { id });
}

/** Rejects settings that could never run. */
async function check(cluster: ClusterSettings, settings: SavedComparison, id: string | null): Promise<void> {
  const { left, right, name, when, timeZone } = settings;
  checkRules(settings);
  if (left.kind === 'upload' || right.kind === 'upload')
    throw new ApiError(
      'BAD_REQUEST',
      'An uploaded file is kept for an hour only, so a saved comparison cannot use it.',
    );
  const calendar = when === null ? null : BackupCalendar.of(when, timeZone);
  if (typeof calendar === 'string') throw new ApiError('BAD_REQUEST', `The time is not valid: ${calendar}.`);
  const others = savedComparisons(cluster.id).filter((one) => one.id !== id);
  if (others.some((one) => one.settings.name === name))
    throw new ApiError('BAD_REQUEST', `There is already a comparison "${name}"; give this one another name.`);
  if (others.length >= savedMax)
    throw new ApiError('TOO_MANY', `A cluster has at most ${savedMax} saved comparisons; remove one first.`);
  await openSides(cluster, left, right);
}

export async function save(
  cluster: ClusterSettings,
  settings: SavedComparison,
  id: string | null = null,
): Promise<string> {
  if (id !== null) findSaved(cluster, id);
  await check(cluster, settings, id);
  const own = id ?? randomUUID();
  const actor = JSON.stringify(currentActor());
  putComparison(cluster.id, { id: own, settings, actor, changedAt: clock.now() });
  forgetRuns(cluster.id, own);
  return own;
}

export function removeSaved(cluster: ClusterSettings, id: string): void {
  removeComparison(cluster.id, findSaved(cluster, id).id);
}
