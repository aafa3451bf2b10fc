import 'server-only';
import { dayMs, minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { inProgressStates } from '@/lib/services/bulk/jobs/store/job-store';
import { jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { countWithin } from '@/lib/services/core/databases/within-bytes';
import { journal, pendingChangeIds } from '@/lib/services/core/journal/journal';
import type { Db } from '@/lib/store/sqlite/driver';
import { dropClientsBefore } from '../clients/seen-store';

/**
 * Deletes history in the order of least loss: plans that never ran, and then the oldest entries with their jobs and
 * the clients that had left by then. It spares the jobs that are not finished, the job that ran last, and the changes that
 * are being sent.
 */

/** A step must fit into the reserve of a full disk. */
export const stepBytesMax = 2 * 2 ** 20;
const stepRowsMax = 200;
/** Somebody may be about to run a newer plan. */
const planKeptMs = 10 * minuteMs;

interface Entry {
  readonly id: number;
  readonly at: number;
  readonly job: string | null;
  readonly bytes: number;
}

interface Job {
  readonly id: string;
  readonly state: string;
  readonly at: number;
  readonly head: number | null;
}

export interface DeletedHistory {
  /** The ids of jobs and plans. */
  readonly jobs: string[];
  changes: number;
  /** Names of clients that had left by this time. */
  clientsBefore: string | null;
}

function evict(ids: readonly number[], deleted: DeletedHistory): void {
  journal().evict(ids);
  deleted.changes += ids.length;
}

const within = <Row extends { readonly bytes: number | null }>(rows: readonly Row[]): Row[] =>
  rows.slice(0, countWithin(rows, stepBytesMax));

/** The job goes first, so that half a plan never runs. */
function* dropJob(db: Db, id: string, deleted: DeletedHistory): Generator<void> {
  db.prepare('DELETE FROM jobs WHERE id = ?').run(id);
  yield void deleted.jobs.push(id);
  const sizes = db.prepare<{ seq: number; bytes: number | null }>(
    'SELECT seq, length(data) AS bytes FROM jobItems WHERE job = ? ORDER BY seq LIMIT ?',
  );
  for (;;) {
    const last = within(sizes.all(id, stepRowsMax)).at(-1);
    if (last === undefined) return;
    yield void db.prepare('DELETE FROM jobItems WHERE job = ? AND seq <= ?').run(id, last.seq);
  }
}

/** The job's summary goes first, so that half a job is never undone. */
function* dropEntriesOf(db: Db, job: string, deleted: DeletedHistory): Generator<void> {
  const entries = db.prepare<Entry>('SELECT id, bytes FROM changes WHERE job = ? ORDER BY id LIMIT ?');
  for (;;) {
    const rows = within(entries.all(job, stepRowsMax));
    if (rows.length === 0) return;
    yield evict(
      rows.map(({ id }) => id),
      deleted,
    );
  }
}

/** A job can be resumed between two steps. */
function isUnfinished(db: Db, job: string): boolean {
  const row = db.prepare<Job>('SELECT state FROM jobs WHERE id = ?').get(job);
  return jobs().busy.has(job) || (row !== undefined && inProgressStates.some((state) => state === row.state));
}

/** Clients that reconnect all the time can fill the database, and must not displace every undo. Those of the last day stay. */
function* clientsBefore(at: number, deleted: DeletedHistory): Generator<Iterable<void>> {
  const before = Math.min(at, clock.now() - dayMs);
  while (dropClientsBefore(before)) {
    deleted.clientsBefore = new Date(before).toISOString();
    yield [undefined];
  }
}

/** Each inner generator deletes something that must go as a whole, in short steps, and adds it to `deleted`. */
export function* oldestHistory(deleted: DeletedHistory): Generator<Iterable<void>> {
  const db = journalDatabase();
  const all = db.prepare<Job>('SELECT id, state, at, head FROM jobs ORDER BY coalesce(ended, at)').all();
  const lastRun = all.findLast(({ head }) => head !== null)?.id;
  const isPlan = db.prepare('SELECT 1 FROM jobs WHERE id = ? AND head IS NULL');
  for (const { id, at, head } of all)
    if (
      head === null &&
      at < clock.now() - planKeptMs &&
      isPlan.get(id) !== undefined &&
      !isUnfinished(db, id)
    )
      yield dropJob(db, id, deleted);
  const { newest } = db
    .prepare<{ newest: number }>('SELECT coalesce(max(id), 0) AS newest FROM changes')
    .get()!;
  const next = db.prepare<Entry>(
    'SELECT id, at, job, bytes FROM changes WHERE id > ? AND id < ? ORDER BY id LIMIT ?',
  );
  for (let after = 0; ;) {
    const rows = within(next.all(after, newest, stepRowsMax));
    const [first] = rows;
    yield* clientsBefore(first?.at ?? Infinity, deleted);
    if (first === undefined) return;
    const end = rows.findIndex(({ job }) => job !== first.job);
    const same = end < 0 ? rows : rows.slice(0, end);
    after = same.at(-1)!.id;
    const { job } = first;
    if (job === null)
      yield [
        evict(
          same.flatMap(({ id }) => (pendingChangeIds().has(id) ? [] : id)),
          deleted,
        ),
      ];
    else yield job === lastRun || isUnfinished(db, job) ? [undefined] : dropWhole(db, job, deleted);
  }
}

function* dropWhole(db: Db, job: string, deleted: DeletedHistory): Generator<void> {
  yield* dropJob(db, job, deleted);
  yield* dropEntriesOf(db, job, deleted);
}
