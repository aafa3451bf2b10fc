import 'server-only';
import type { z } from 'zod';
import type { ClusterPermissions } from '@/lib/access/roles';
import { consoleViewer, type Viewer } from '@/lib/access/viewer';
import type { ChangeRow } from '@/lib/api/changes';
import { windowOf } from '@/lib/api/metrics';
import type { Problem } from '@/lib/api/problems';
import type { TimelineEntry, TimelineKind, timelineQuery, TimelineResponse } from '@/lib/api/timeline';
import { parseStoredOrNull } from '@/lib/base/stored-json';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { mayAccessBackup } from '@/lib/services/bulk/backups/access';
import { withUncheckedProblems } from '../alerts/unchecked-problems';
import { problemsOf } from '../diagnosis/diagnosis';
import { visibleChange } from '@/lib/services/core/journal/visible-changes';
import { copyFrom } from '@/lib/services/core/journal/stored-change';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { EventStore } from '@/lib/services/core/databases/events';
import { journalKey } from '@/lib/services/core/databases/journal-keys';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { TermStore } from '@/lib/services/core/databases/terms';
import { bandsOf } from '@/lib/services/core/probes/impact/impact-monitor';
import type { Plan } from '@/lib/services/ensemble/restarts/plan';
import { clusterRestarts } from '@/lib/services/ensemble/restarts/runs';
import { deletionsIn, type Deletions } from './deletions';
import { NoteStore } from './note-store';
import { problemWithinMasks } from '../diagnosis/masked-problems';
import { periodsMax, PeriodStore } from '../periods/period-store';
import { electionsOf } from './elections';
import { outageEntriesOf } from './outage-entries';
import { problemEntriesOf } from './problem-entries';
import { withRestarts } from './restart-entries';
import type { Db } from '@/lib/store/sqlite/driver';
import { storedStrings } from '@/lib/services/core/databases/stored-values';

/** Builds the timeline of a cluster for a time range from stored data. No member is queried. */

/** Older entries beyond this limit are dropped, and the reply reports that. */
const perKindMax = 200;
/** An event that began this long before the range may still overlap it. */
const overlapMs = 86_400_000;
const eventsMax = 2_000;
const termsMax = 500;
/** How many changes are scanned for a user who may see only some. */
const changesReadMax = 10_000;

interface Range {
  readonly from: number;
  readonly to: number;
}

const instant = (at: number) => ({ at, until: null, lasts: false });

type StoredChange = Omit<ChangeRow, 'copy' | 'restoredTo'> & {
  readonly copy: string | null;
  readonly restoredTo: number | null;
};

const changeOf = ({ copy, restoredTo, ...row }: StoredChange): ChangeRow => ({
  ...row,
  copy: copyFrom(copy),
  ...(restoredTo !== null && { restoredTo }),
});

/** Reads until it has enough visible changes, so that hidden ones neither fill the list nor affect truncation. */
function changesIn(db: Db, cluster: string, { from, to }: Range, reach: ClusterPermissions): TimelineEntry[] {
  const page = db.prepare<StoredChange>(
    `SELECT id, at, kind, path, outcome, name, address, reason, items, undoes, job, message, copy, restoredTo,
       (SELECT max(u.id) FROM changes u WHERE u.undoes = c.id AND u.outcome = 'done') AS undoneBy FROM changes c
     WHERE cluster = ? AND head = 1 AND at >= ? AND at <= ? ORDER BY at DESC LIMIT ? OFFSET ?`,
  );
  const isWhole = reach.hasAll('read');
  const seen: ChangeRow[] = [];
  for (let read = 0; read < changesReadMax && seen.length <= perKindMax; read += perKindMax + 1) {
    const rows = page.all(journalKey(db, cluster), from, to, perKindMax + 1, read);
    seen.push(...rows.map(changeOf).flatMap((row) => (isWhole ? row : (visibleChange(cluster, row) ?? []))));
    if (rows.length <= perKindMax) break;
  }
  return seen.map(({ at, job: _job, message: _message, copy, ...change }) => ({
    ...instant(at),
    kind: 'change',
    change: { ...change, ...(copy !== null && { copy: { ...copy, cluster } }) },
  }));
}

function failedBackupsIn(
  db: Db,
  cluster: string,
  { from, to }: Range,
  reach: ClusterPermissions,
): TimelineEntry[] {
  const rows = db
    .prepare<{ at: number; name: string; fault: string; paths: string | null }>(
      `SELECT ended AS at, name, fault, paths FROM backupRuns
       WHERE cluster = ? AND fault IS NOT NULL AND ended >= ? AND ended <= ? ORDER BY ended DESC LIMIT ?`,
    )
    .all(cluster, from, to, perKindMax + 1);
  return rows.flatMap(({ at, paths, ...run }): TimelineEntry[] =>
    mayAccessBackup(reach, parseStoredOrNull(storedStrings, paths, 'backup run'))
      ? [{ ...instant(at), kind: 'backup', ...run }]
      : [],
  );
}

/** Keeps the newest entries of each kind, and lists the kinds that were truncated. */
function bounded(entries: readonly TimelineEntry[]): Pick<TimelineResponse, 'entries' | 'cut'> {
  const counts = new Map<TimelineKind, number>();
  const kept = [...entries]
    .sort((left, right) => right.at - left.at)
    .filter(({ kind }) => {
      const count = (counts.get(kind) ?? 0) + 1;
      counts.set(kind, count);
      return count <= perKindMax;
    });
  return { entries: kept, cut: [...counts].flatMap(([kind, count]) => (count > perKindMax ? [kind] : [])) };
}

interface TimelineSources {
  readonly metrics: Db;
  readonly journal: Db;
  readonly restarts?: readonly Plan[];
  readonly deletions?: Deletions;
  /** The viewer's current problems. */
  readonly problems?: readonly Problem[];
}

export function readTimeline(
  { metrics, journal, restarts = [], deletions, problems = [] }: TimelineSources,
  cluster: string,
  query: z.output<typeof timelineQuery>,
  now: number,
  viewer: Viewer = consoleViewer,
): TimelineResponse {
  const { reach } = viewer;
  const range = windowOf(query, now);
  const { to } = range;
  const store = new EventStore(metrics);
  const readTo = Math.min(now, to + overlapMs);
  const events = store.listStored(cluster, { from: range.from - overlapMs, to: readTo, limit: eventsMax });
  const overlapsRange = ({ at, until, lasts }: TimelineEntry) =>
    at <= to && (lasts ? to : (until ?? at)) >= range.from;
  // Notes may name any znode.
  const notes = reach.hasAll('read')
    ? new NoteStore(journal).list(cluster, { ...range, limit: perKindMax + 1 })
    : [];
  const periods = new PeriodStore(metrics)
    .list(cluster, { ...range, limit: periodsMax })
    .map((period) => ({ ...period, problem: problemWithinMasks(cluster, period.problem) }));
  const entries: TimelineEntry[] = [
    ...electionsOf(new TermStore(metrics).list(cluster, termsMax), events),
    ...outageEntriesOf([...events.reverse(), ...store.listAfter(cluster, readTo, now)]),
    ...problemEntriesOf(periods, problems, viewer, now),
    ...changesIn(journal, cluster, range, reach),
    ...(deletions?.entries ?? []),
    ...failedBackupsIn(journal, cluster, range, reach),
    ...notes.map((note) => ({ ...instant(note.at), kind: 'note' as const, note })),
  ];
  const all = withRestarts(entries, restarts, { now, showsAuthor: reach.hasAll('members') });
  const { entries: kept, cut } = bounded(all.filter(overlapsRange));
  return {
    ...range,
    entries: kept,
    cut: deletions?.isCut === true ? [...new Set([...cut, 'deletion'])] : cut,
  };
}

export async function timeline(
  cluster: ClusterSettings,
  query: z.output<typeof timelineQuery>,
): Promise<TimelineResponse> {
  const now = clock.now();
  const viewer = currentViewer(cluster.id);
  const sources = {
    deletions: await deletionsIn(cluster, windowOf(query, now), now),
    metrics: metricsDatabase(),
    journal: journalDatabase(),
    restarts: clusterRestarts(cluster).plans,
    problems: withUncheckedProblems(problemsOf(cluster, viewer), cluster.id, viewer),
  };
  const read = readTimeline(sources, cluster.id, query, now, viewer);
  return { ...read, gaps: bandsOf(cluster, read) };
}
