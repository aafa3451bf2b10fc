import 'server-only';
import type { JobKind } from '@/lib/api/job-kinds';
import type { JobState, JobView } from '@/lib/api/jobs';
import { parseStored, parseStoredOrNull } from '@/lib/base/stored-json';
import { clock } from '@/lib/config/clock';
import type { Actor } from '@/lib/services/core/access/actor';
import { storedActor } from '@/lib/services/core/access/stored-actor';

import { CleanupStore } from './cleanup-store';
import { stepsAtOnce } from '../items/item';
import { ItemSweeper } from './item-sweeper';
import { JobItems } from './job-items';
import type { Db } from '@/lib/store/sqlite/driver';
import type { Pairs } from '../items/pairs';
import { SavedParents } from './saved-parents';
import { storedError, storedFacts, storedSent, type SentItems } from './stored-job';
import { catchUpLater } from '@/lib/services/core/disk/disk-state';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';

/**
 * Stores jobs and their plans in the journal's database, so that they can be resumed after a restart. Each item
 * identifies its znode, so that a change since planning is detected when the item runs.
 */

/** How many jobs that ran, and plans that did not, are kept for each cluster. Items are deleted with their job. */
export const jobsKeptMax = 30;
const plansKeptMax = 30;
/** How many approval requests are searched for alerts. */
const approvalsMax = 100;
export const inProgressStates: readonly JobState[] = ['planning', 'running', 'interrupted', 'waiting'];
/** The limit on the items of finished jobs, across all clusters. The newest job is kept regardless. */
export const itemsKeptMax = 3_000_000;
/** Small jobs do not count towards that limit, so that a huge one cannot displace those of other clusters. It is the condition of an index. */
const isLarge = 'items > 100';
const isInProgress = `state IN (${inProgressStates.map((state) => `'${state}'`).join(', ')})`;
/** Only the job knows that a restore made its undo partial, so it stays as long as its entry in the history. */
const warnsOfUndo = `(instr(facts, '"archivedAt":') > 0 AND EXISTS (SELECT 1 FROM changes WHERE changes.id = jobs.head))`;

/** Only the job knows the final ACLs of the parents that have its temporary entry. */
const awaitsAbandoning = `instr(facts, '"abandonAt":') > 0`;

/** The subtrees of one cluster that a job involves. */
export interface Touched {
  readonly cluster: string;
  readonly paths: readonly string[];
  /** They are only copied, not changed. */
  readonly isSource?: boolean;
}

/** The stored facts of a plan, apart from its items. */
export type JobFacts = Omit<
  JobView,
  | 'id'
  | 'cluster'
  | 'kind'
  | 'path'
  | 'state'
  | 'plannedAt'
  | 'by'
  | 'resumable'
  | 'items'
  | 'leastSeconds'
  | 'speed'
  | 'move'
  | 'done'
  | 'total'
  | 'isPartial'
  | 'unanswered'
  | 'faultCount'
  | 'faults'
  | 'error'
  | 'mayDecide'
  | 'mayUndo'
  | 'isOwn'
  | 'isUndone'
> & {
  /** Decides who may see the job. Only stored if login is enabled. */
  readonly touched?: readonly Touched[];
  /** The author of a plan that needs or has approval. Somebody else may have requested the approval. */
  readonly author?: Actor;
  /** Set for a move and for the undo of one. An earlier release's job gets them when it next runs. */
  readonly pairs?: Pairs;
  /** The history dropped the job's entries while it was stopped, so it has only the later ones. */
  readonly lacksEarlyEntries?: boolean;
  /** Its items say where their values come from. Syncs and restores of earlier releases do not. */
  readonly namesSources?: boolean;
};

export interface JobRecord {
  readonly id: string;
  readonly cluster: string;
  readonly kind: JobKind;
  readonly path: string;
  readonly state: JobState;
  readonly at: number;
  readonly facts: JobFacts;
  readonly actor: Actor | null;
  /** The id of the journal entry for the whole job. */
  readonly head: number | null;
  readonly error: JobView['error'];
}

interface StoredJob {
  readonly id: string;
  readonly cluster: string;
  readonly kind: JobKind;
  readonly path: string;
  readonly state: JobState;
  readonly at: number;
  readonly facts: string;
  readonly actor: string | null;
  readonly head: number | null;
  readonly error: string | null;
}

const jobColumns = 'id, cluster, kind, path, state, at, facts, actor, head, error';

interface Counts {
  readonly items: number;
  readonly done: number;
  readonly faults: number;
}

export class JobStore {
  readonly items: JobItems;
  readonly sweeper: ItemSweeper;
  /** False while a full disk keeps the states of the last process in the database. */
  private isRecovered = false;

  constructor(
    private readonly db: Db,
    private readonly futureFrom: () => number = () => Number.MAX_SAFE_INTEGER,
  ) {
    this.items = new JobItems(db);
    this.sweeper = new ItemSweeper(db);
    // Jobs that were running when the console stopped are interrupted. Unfinished plans are lost.
    const recover = (): void => {
      // Without the subqueries, SQLite would visit the large row of every job.
      db.exec(`UPDATE jobs SET state = 'interrupted' WHERE id IN (SELECT id FROM jobs WHERE state = 'running');
               DELETE FROM jobs WHERE id IN (SELECT id FROM jobs WHERE state = 'planning');`);
      this.isRecovered = true;
    };
    if (!tryWrite(recover)) catchUpLater('interruptedJobs', recover);
    void this.sweeper.sweep();
  }

  put(job: JobRecord): void {
    const text = (value: unknown) => (value === null ? null : JSON.stringify(value));
    const columns = ['cluster', 'kind', 'path', 'state', 'at', 'facts', 'actor', 'head', 'error', 'ended'];
    this.db
      .prepare(
        `INSERT INTO jobs (id, ${columns.join(', ')}) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
         ON CONFLICT (id) DO UPDATE SET ${columns.map((name) => `${name} = excluded.${name}`).join(', ')}`,
      )
      .run(
        job.id,
        job.cluster,
        job.kind,
        job.path,
        job.state,
        job.at,
        JSON.stringify(job.facts),
        text(job.actor),
        job.head,
        text(job.error),
        inProgressStates.includes(job.state) ? null : clock.now(),
      );
    tryWrite(() => this.prune(job.cluster));
  }

  get(id: string): JobRecord | null {
    const row = this.db.prepare<StoredJob>(`SELECT ${jobColumns} FROM jobs WHERE id = ?`).get(id);
    return row === undefined ? null : this.recordOf(row);
  }

  private recordOf(row: StoredJob): JobRecord {
    if (this.isRecovered || (row.state !== 'running' && row.state !== 'planning')) return jobOf(row);
    return jobOf({ ...row, state: row.state === 'running' ? 'interrupted' : 'cancelled' });
  }

  /** Lists jobs newest first, without those that were cancelled before they ran. */
  list(cluster: string, limit: number): JobRecord[] {
    const rows = this.db
      .prepare<StoredJob>(
        `SELECT ${jobColumns} FROM jobs WHERE cluster = ? AND (state <> 'cancelled' OR head IS NOT NULL)
         ORDER BY at DESC LIMIT ?`,
      )
      .all(cluster, limit);
    return rows.map((row) => this.recordOf(row));
  }

  /** Lists the jobs that have an approval request, newest first. */
  withApproval(cluster: string): JobRecord[] {
    const rows = this.db
      .prepare<StoredJob>(
        `SELECT ${jobColumns} FROM jobs INDEXED BY jobsWithApproval WHERE cluster = ? AND instr(facts, '"approval":{') > 0
           AND (state <> 'cancelled' OR head IS NOT NULL) ORDER BY at DESC LIMIT ${approvalsMax}`,
      )
      .all(cluster);
    return rows.map((row) => this.recordOf(row));
  }

  /** Returns the ids of the jobs that ran to undo a history entry, oldest first. */
  undosOf(cluster: string, entry: number): string[] {
    const select = this.db.prepare<{ id: string }>(
      `SELECT id FROM jobs WHERE cluster = ? AND head IS NOT NULL AND json_extract(facts, '$.undoes.entry.id') = ? ORDER BY head`,
    );
    return select.all(cluster, entry).map(({ id }) => id);
  }

  /** Returns the ids of the stopped jobs that have planned a temporary ACL, and are not abandoned yet. */
  stoppedBeforeFinalAcls(cluster: string): string[] {
    const select = this.db.prepare<{ id: string }>(
      `SELECT id FROM jobs WHERE cluster = ? AND state IN ('interrupted', 'cancelled') AND head IS NOT NULL
         AND instr(facts, '"finalAcl":') > 0 AND instr(facts, '"isAbandoned":') = 0`,
    );
    return select.all(cluster).map(({ id }) => id);
  }

  listActive(cluster: string): JobRecord[] {
    const select = this.db.prepare<StoredJob>(
      `SELECT ${jobColumns} FROM jobs WHERE cluster = ? AND ${isInProgress}`,
    );
    return select.all(cluster).map((row) => this.recordOf(row));
  }

  countInProgress(cluster: string): { running: number; interrupted: number; waiting: number } {
    return this.db
      .prepare<{ running: number; interrupted: number; waiting: number }>(
        `SELECT coalesce(sum(state = 'running'), 0) AS running, coalesce(sum(state = 'interrupted'), 0) AS interrupted,
           coalesce(sum(state = 'waiting'), 0) AS waiting
         FROM jobs WHERE cluster = ?`,
      )
      .get(cluster)!;
  }

  /** The counts are stored with the job, because it can have millions of items and lists are polled. */
  counts(job: string): Counts {
    const row = this.db.prepare('SELECT items, done, faults FROM jobs WHERE id = ?').get(job);
    return (row as Counts | undefined) ?? { items: 0, done: 0, faults: 0 };
  }

  /** Call this before the items are sent. Their results clear it. */
  noteSent(job: string, sent: SentItems): void {
    this.db.prepare('UPDATE jobs SET sent = ? WHERE id = ?').run(JSON.stringify(sent), job);
  }

  noteLiveSources(job: string, counts: NonNullable<JobFacts['liveSources']>): void {
    this.db
      .prepare(`UPDATE jobs SET facts = json_set(facts, '$.liveSources', json(?)) WHERE id = ?`)
      .run(JSON.stringify(counts), job);
  }

  sentOf(job: string): SentItems {
    const row = this.db.prepare<{ sent: string | null }>('SELECT sent FROM jobs WHERE id = ?').get(job);
    return parseStored(storedSent, row?.sent ?? '{}', `job ${job}`);
  }

  /** Counts the changes that were sent, and whose outcome is not stored. */
  unansweredOf({ id, head, facts }: JobRecord): number {
    if (head === null) return 0;
    if (facts.cleanup !== undefined) return this.cleanupOf(id).progress.sending.length;
    const steps = facts.ops.finalAcl === undefined ? [] : this.items.nextSteps(id, stepsAtOnce);
    return this.sentOf(id).seqs.length + steps.filter(({ args }) => args.wasSent === true).length;
  }

  /** A job that was stopped or interrupted after its last change has ended like any other. */
  withFinalState(job: JobRecord): JobRecord {
    if (job.head === null || (job.state !== 'interrupted' && job.state !== 'cancelled')) return job;
    const { items, done, faults } = this.counts(job.id);
    const { skipped, partial } = this.cleanupOf(job.id).progress;
    // A stop itself may be why a cleanup skipped its last child.
    const settled = done + faults + (job.state === 'cancelled' ? 0 : skipped.znodes);
    if (settled < items || partial !== null) return job;
    return { ...job, state: faults === 0 ? 'done' : 'failed', error: null };
  }

  parentsOf(job: string): SavedParents {
    return new SavedParents(this.db, job);
  }

  cleanupOf(job: string): CleanupStore {
    return new CleanupStore(this.db, job);
  }

  private prune(cluster: string): void {
    // Jobs from a clock that was ahead count as the oldest. Otherwise they would displace every new one.
    const newestFirst = 'ORDER BY coalesce(ended, at) > ?2, coalesce(ended, at) DESC, at DESC';
    const surplus = (which: string, keptMax: number): string =>
      `SELECT id FROM jobs WHERE cluster = ?1 AND ${which} AND NOT ${isInProgress} ${newestFirst} LIMIT -1 OFFSET ${keptMax}`;
    const dropped = this.db
      .prepare(
        `DELETE FROM jobs WHERE id IN (
           SELECT id FROM (${surplus('head IS NOT NULL', jobsKeptMax)})
           UNION ALL SELECT id FROM (${surplus('head IS NULL', plansKeptMax)})
           UNION ALL SELECT id FROM (
             SELECT id, items, sum(items) OVER (${newestFirst}, id) AS total FROM jobs INDEXED BY largeJobs
             WHERE ${isLarge} AND NOT ${isInProgress}) WHERE total > ${itemsKeptMax} AND total > items)
           AND NOT ${warnsOfUndo} AND NOT ${awaitsAbandoning}
         RETURNING id`,
      )
      .all(cluster, this.futureFrom());
    if (dropped.length > 0) void this.sweeper.sweep();
  }
}

function jobOf({ facts, actor, error, ...row }: StoredJob): JobRecord {
  const subject = `job ${row.id}`;
  return {
    ...row,
    facts: parseStored(storedFacts, facts, subject),
    actor: parseStoredOrNull(storedActor, actor, subject),
    error: parseStoredOrNull(storedError, error, subject),
  };
}
