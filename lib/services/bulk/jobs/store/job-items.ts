import 'server-only';
import type { FinishOp, ItemOp, JobItemRow, JobOp } from '@/lib/api/jobs';
import { storedReader } from '@/lib/base/stored-json';
import { clusterOfKey, journalKey } from '@/lib/services/core/databases/journal-keys';
import { countWithin } from '@/lib/services/core/databases/within-bytes';
import { asBuffer } from '@/lib/store/sqlite/blob';
import type { Db } from '@/lib/store/sqlite/driver';
import {
  beforeAllItems,
  isStep,
  lastStage,
  stages,
  stageSize,
  type FinishStep,
  type ItemArgs,
  type ItemOutline,
  type JobItem,
} from '../items/item';
import { storedItemArgs } from './stored-job';
import { inSteps, scatteredStepRows, stepRows } from '@/lib/services/core/databases/steps';

/** The items of all jobs. There may be millions, so each query reads a bounded range of an index. */

export const itemStates = { pending: 0, done: 1, failed: 2, skipped: 3 } as const;
const { pending, done: succeeded, failed: failedState, skipped } = itemStates;
/** Without the hint, SQLite would scan all items of a job, because they are already in order. */
const byState = 'jobItems INDEXED BY jobItemsByState';
/** The number of rows that are read or deleted at a time, so that other requests are served in between. */
const pageRows = 1_000;

export interface ItemResult {
  readonly seq: number;
  readonly fault: { readonly code: string; readonly message: string } | null;
  /** The source of this copy is gone. The item is still listed, but no longer counts as a change of the job. */
  readonly isSkipped?: boolean;
}

interface StoredItem<Op = JobOp> {
  readonly seq: number;
  readonly cluster: string;
  readonly op: Op;
  readonly path: string;
  readonly args: string;
  readonly data: Uint8Array | null;
}

const stepColumns = 'seq, cluster, op, path, args, NULL AS data';
const rowColumns = `seq, op, path, CASE state WHEN ${pending} THEN 'pending' WHEN ${succeeded} THEN 'done'
  WHEN ${skipped} THEN 'skipped' ELSE 'failed' END AS state, code, message`;

export interface ItemsQuery {
  /** Returns items after this sequence number. Omitted for the first page. */
  readonly after?: number | undefined;
  readonly limit: number;
}

interface FailedItem {
  readonly op: ItemOp;
  readonly path: string;
  readonly code: string;
  readonly message: string;
}

export class JobItems {
  constructor(private readonly db: Db) {}

  add(job: string, items: readonly (JobItem | FinishStep)[]): void {
    const keyOf = (cluster: string): string => journalKey(this.db, cluster);
    const insert = this.db.prepare(
      `INSERT INTO jobItems (job, state, seq, cluster, op, path, args, data) VALUES (?, ${pending}, ?, ?, ?, ?, ?, ?)`,
    );
    const add = this.db.transaction(() => {
      for (const item of items) {
        const { seq, cluster, op, path, args } = item;
        const stored = JSON.stringify(withSource(args, keyOf));
        insert.run(job, seq, keyOf(cluster), op, path, stored, ('data' in item && item.data) || null);
      }
      this.db.prepare('UPDATE jobs SET items = items + ? WHERE id = ?').run(items.length, job);
    });
    add.immediate();
  }

  remove(job: string, seqs: readonly number[]): void {
    const remove = this.db.prepare('DELETE FROM jobItems WHERE job = ? AND seq = ?');
    this.db.transaction(() => {
      for (const seq of seqs) remove.run(job, seq);
      this.db.prepare('UPDATE jobs SET items = items - ? WHERE id = ?').run(seqs.length, job);
    })();
  }

  /** Numbers the items from `first` to `last` consecutively, in their order. The job must not have run. */
  async renumber(job: string, first: number, last: number): Promise<void> {
    const page = this.db.prepare<{ seq: number }>(
      `SELECT seq FROM jobItems WHERE job = ? AND seq >= ? AND seq <= ? ORDER BY seq LIMIT ${pageRows}`,
    );
    const update = this.db.prepare('UPDATE OR FAIL jobItems SET seq = ? WHERE job = ? AND seq = ?');
    let next = first;
    const step = this.db.transaction(() => {
      const rows = page.all(job, next, last);
      for (const [index, { seq }] of rows.entries()) update.run(next + index, job, seq);
      next += rows.length;
      return rows.length === pageRows;
    });
    await inSteps(this.db, () => step.immediate());
  }

  /** Adds arguments to a stored item. */
  amend(job: string, seq: number, args: ItemArgs): void {
    this.db
      .prepare('UPDATE jobItems SET args = json_patch(args, ?) WHERE job = ? AND seq = ?')
      .run(JSON.stringify(args), job, seq);
  }

  /** Returns the next pending items if they are steps of one kind. */
  nextSteps(job: string, limit: number): FinishStep[] {
    const rows = this.db
      .prepare<StoredItem<ItemOp>>(
        `SELECT ${stepColumns} FROM ${byState} WHERE job = ? AND state = ${pending} ORDER BY seq LIMIT ?`,
      )
      .all(job, limit);
    const end = rows.findIndex(({ op }) => op !== rows[0]!.op);
    return (end < 0 ? rows : rows.slice(0, end)).filter(isStep).map((row) => itemOf(this.db, row));
  }

  *pendingSteps(job: string): Generator<FinishStep> {
    const query = this.db.prepare<StoredItem<FinishOp>>(
      `SELECT ${stepColumns} FROM jobItems INDEXED BY jobSteps WHERE job = ? AND state = ${pending} AND seq > ?
       AND op IN ('counter', 'finalAcl') ORDER BY seq LIMIT ${pageRows}`,
    );
    for (let after = beforeAllItems; ;) {
      const rows = query.all(job, after);
      yield* rows.map((row) => itemOf(this.db, row));
      if (rows.length < pageRows) return;
      after = rows.at(-1)!.seq;
    }
  }

  /** Returns the next pending changes, up to the first step. `bytes` limits the total size of their data, but never excludes the first one. */
  next(job: string, limit: number, bytes: number, after = beforeAllItems): JobItem[] {
    const from = `FROM ${byState} WHERE job = ? AND state = ${pending} AND seq > ? ORDER BY seq LIMIT ?`;
    const sizes = this.db
      .prepare<{ bytes: number | null }>(`SELECT length(data) AS bytes ${from}`)
      .all(job, after, limit);
    const rows = this.db
      .prepare<StoredItem>(`SELECT seq, cluster, op, path, args, data ${from}`)
      .all(job, after, countWithin(sizes, bytes));
    const end = rows.findIndex(isStep);
    return (end < 0 ? rows : rows.slice(0, end)).map((row) => itemOf(this.db, row));
  }

  /** Stores the results, which also answer all that the job has sent. Each item must be settled only once. */
  settle(job: string, results: readonly ItemResult[]): void {
    const update = this.db.prepare(
      `UPDATE OR FAIL jobItems SET state = ?, code = ?, message = ?, data = NULL
       WHERE job = ? AND seq IN (SELECT value FROM json_each(?))`,
    );
    const gone = results.filter(({ isSkipped }) => isSkipped).map(({ seq }) => seq);
    const done = results.filter(({ fault, isSkipped }) => fault === null && !isSkipped).map(({ seq }) => seq);
    this.db.transaction(() => {
      update.run(succeeded, null, null, job, JSON.stringify(done));
      if (gone.length > 0)
        update.run(
          skipped,
          'SOURCE',
          'Its source was deleted after the plan was made.',
          job,
          JSON.stringify(gone),
        );
      for (const { seq, fault } of results)
        if (fault !== null) update.run(failedState, fault.code, fault.message, job, `[${seq}]`);
      this.db
        .prepare(
          'UPDATE jobs SET items = items - ?, done = done + ?, faults = faults + ?, sent = NULL WHERE id = ?',
        )
        .run(gone.length, done.length, results.length - done.length - gone.length, job);
    })();
  }

  /** Makes the failed items of a copy pending again, except those that may have been applied. Other items have lost their values. */
  async retryFailed(job: string): Promise<void> {
    const failed = this.db.prepare<{ seq: number }>(
      `SELECT seq FROM ${byState} WHERE job = ? AND state = ${failedState} AND seq > ? ORDER BY seq LIMIT ${scatteredStepRows}`,
    );
    const retry = this.db.prepare(
      `UPDATE OR FAIL jobItems SET state = ${pending}, code = NULL, message = NULL
       WHERE job = ? AND seq IN (SELECT value FROM json_each(?)) AND code <> 'OUTCOME_UNKNOWN'`,
    );
    let after = beforeAllItems;
    const step = this.db.transaction(() => {
      const seqs = failed.all(job, after).map(({ seq }) => seq);
      const { changes } = retry.run(job, JSON.stringify(seqs));
      this.db.prepare('UPDATE jobs SET faults = faults - ? WHERE id = ?').run(changes, job);
      after = seqs.at(-1) ?? after;
      return seqs.length === scatteredStepRows;
    });
    await inSteps(this.db, step);
  }

  /** Returns null for a step. */
  get(job: string, seq: number): JobItem | null {
    const row = this.db
      .prepare<StoredItem>(
        'SELECT seq, cluster, op, path, args, data FROM jobItems WHERE job = ? AND seq = ?',
      )
      .get(job, seq);
    return row === undefined || isStep(row) ? null : itemOf(this.db, row);
  }

  page(job: string, { after = beforeAllItems, limit }: ItemsQuery): JobItemRow[] {
    return this.db
      .prepare<JobItemRow>(
        `SELECT ${rowColumns} FROM jobItems WHERE job = ? AND seq > ? ORDER BY seq LIMIT ?`,
      )
      .all(job, after, limit);
  }

  /** Like `page`, for the items that are not done. */
  pageOfRest(job: string, { after = beforeAllItems, limit }: ItemsQuery): JobItemRow[] {
    const query = this.db.prepare<JobItemRow>(
      `SELECT ${rowColumns} FROM ${byState} WHERE job = ? AND jobItems.state = ? AND seq > ? ORDER BY seq LIMIT ?`,
    );
    const rows = [pending, failedState, skipped].flatMap((state) => query.all(job, state, after, limit));
    return rows.sort((one, other) => one.seq - other.seq).slice(0, limit);
  }

  /** Returns the last number in the stage of the creates and their steps. */
  lastOfCreates(job: string): number {
    const query = this.db.prepare<{ seq: number }>(
      'SELECT coalesce(max(seq), -1) AS seq FROM jobItems WHERE job = ? AND seq < ?',
    );
    return query.get(job, stageSize)!.seq;
  }

  /** Like `page`, for one operation. It may be rare among the items of its stage. */
  async pageOf(
    job: string,
    op: ItemOp,
    { after = beforeAllItems, limit }: ItemsQuery,
  ): Promise<JobItemRow[]> {
    const query = this.db.prepare<JobItemRow>(
      `SELECT ${rowColumns} FROM jobItems WHERE job = ? AND seq > ? AND seq <= ? AND op = ? ORDER BY seq LIMIT ?`,
    );
    const rows: JobItemRow[] = [];
    for (const start of [this.firstOf(job, op), lastStage * stageSize])
      await this.search(
        job,
        start === 0 ? after : Math.max(after, start - 1),
        start + stageSize - 1,
        (from, to) => {
          rows.push(...query.all(job, from, to, op, limit - rows.length));
          return rows.length === limit;
        },
      );
    return rows;
  }

  /** Divides the numbers in (`after`, `last`] into ranges with few items, and passes them on until one has what is wanted. */
  private async search(
    job: string,
    after: number,
    last: number,
    isFoundIn: (after: number, last: number) => boolean,
  ): Promise<boolean> {
    const end = this.db.prepare<{ seq: number }>(
      `SELECT seq FROM jobItems WHERE job = ? AND seq > ? ORDER BY seq LIMIT 1 OFFSET ${stepRows}`,
    );
    let from = after;
    let isFound = false;
    await inSteps(this.db, () => {
      const to = Math.min(last, end.get(job, from)?.seq ?? last);
      isFound = isFoundIn(from, to);
      from = to;
      return !isFound && to < last;
    });
    return isFound;
  }

  /** Returns the first sequence number of an operation. A plan that undoes a job has all its items in the first stage. */
  private firstOf(job: string, op: ItemOp): number {
    const first = stages[op] * stageSize;
    const own = this.db
      .prepare('SELECT seq FROM jobItems WHERE job = ? AND seq >= ? AND seq < ? LIMIT 1')
      .get(job, first, first + stageSize);
    return own === undefined ? 0 : first;
  }

  *report(job: string): Generator<JobItemRow> {
    for (let after = beforeAllItems; ;) {
      const rows = this.page(job, { after, limit: pageRows });
      yield* rows;
      if (rows.length < pageRows) return;
      after = rows.at(-1)!.seq;
    }
  }

  /** Yields all changes with their values, one at a time. */
  *all(job: string): Generator<JobItem> {
    for (const { seq } of this.report(job)) {
      const item = this.get(job, seq);
      if (item !== null) yield item;
    }
  }

  /** Items have no index by path, so this is for small plans or ranges. */
  has(
    job: string,
    cluster: string,
    path: string,
    after = beforeAllItems,
    last = Number.MAX_SAFE_INTEGER,
  ): boolean {
    const one = this.db.prepare(
      'SELECT 1 FROM jobItems WHERE job = ? AND cluster = ? AND path = ? AND seq > ? AND seq <= ? LIMIT 1',
    );
    return one.get(job, journalKey(this.db, cluster), path, after, last) !== undefined;
  }

  /** Like `has`, for a plan of any size. */
  hasAnywhere(job: string, cluster: string, path: string): Promise<boolean> {
    return this.search(job, beforeAllItems, Number.MAX_SAFE_INTEGER, (from, to) =>
      this.has(job, cluster, path, from, to),
    );
  }

  /** Yields the paths that pending items create, set or delete. ACL changes fire no watches, so they are optional. */
  *pending(
    job: string,
    withAcls = false,
  ): Generator<{ seq: number; cluster: string; op: ItemOp; path: string }> {
    const query = this.db.prepare<{ seq: number; cluster: string; op: JobOp; path: string }>(
      `SELECT seq, cluster, op, path FROM ${byState} WHERE job = ? AND state = ${pending} AND seq > ?
       ORDER BY seq LIMIT ${pageRows}`,
    );
    for (let after = beforeAllItems; ;) {
      const rows = query.all(job, after);
      for (const { seq, cluster, op, path } of rows)
        if (withAcls || (op !== 'acl' && !isStep({ op })))
          yield { seq, cluster: clusterOfKey(this.db, cluster), op, path };
      if (rows.length < pageRows) return;
      after = rows.at(-1)!.seq;
    }
  }

  /** Yields the pending or the failed items in pages, without their values. */
  *outlines(job: string, state: 'pending' | 'failed'): Generator<ItemOutline[]> {
    const query = this.db.prepare<StoredItem<ItemOp> & { readonly bytes: number | null }>(
      `SELECT ${stepColumns}, length(data) AS bytes FROM ${byState} WHERE job = ? AND state = ? AND seq > ?
       ORDER BY seq LIMIT ${pageRows}`,
    );
    for (let after = beforeAllItems; ;) {
      const rows = query.all(job, itemStates[state], after);
      yield rows.map((row) => Object.assign(itemOf(this.db, row), { hasData: Boolean(row.bytes) }));
      if (rows.length < pageRows) return;
      after = rows.at(-1)!.seq;
    }
  }

  /** Returns the clusters of the items. A move has all items of one cluster before those of the other. */
  clustersOf(job: string): string[] {
    const end = (order: 'ASC' | 'DESC') =>
      this.db.prepare(`SELECT cluster FROM jobItems WHERE job = ? ORDER BY seq ${order} LIMIT 1`).get(job);
    const ends = [end('ASC'), end('DESC')] as ({ cluster: string } | undefined)[];
    return [
      ...new Set(ends.flatMap((one) => (one === undefined ? [] : [clusterOfKey(this.db, one.cluster)]))),
    ];
  }

  faults(job: string, limit: number): FailedItem[] {
    return this.db
      .prepare<FailedItem>(
        `SELECT op, path, code, message FROM ${byState} WHERE job = ? AND state = ${failedState} ORDER BY seq LIMIT ?`,
      )
      .all(job, limit);
  }

  sample(job: string, limit: number): { op: ItemOp; path: string }[] {
    return this.db
      .prepare<{ op: ItemOp; path: string }>(
        'SELECT op, path FROM jobItems WHERE job = ? ORDER BY seq LIMIT ?',
      )
      .all(job, limit);
  }
}

function withSource(args: ItemArgs, clusterOf: (cluster: string) => string): ItemArgs {
  const { source, syncedFrom } = args;
  if (syncedFrom !== undefined)
    return { ...args, syncedFrom: { ...syncedFrom, cluster: clusterOf(syncedFrom.cluster) } };
  if (source === undefined) return args;
  const cluster = clusterOf(source.cluster);
  return cluster === source.cluster ? args : { ...args, source: { ...source, cluster } };
}

const argsFrom = storedReader(storedItemArgs, 'job item');

function itemOf<Op>(
  db: Db,
  { seq, cluster, op, path, args, data }: StoredItem<Op>,
): Omit<JobItem, 'op'> & { readonly op: Op } {
  return {
    seq,
    cluster: clusterOfKey(db, cluster),
    op,
    path,
    args: withSource(argsFrom(args), (key) => clusterOfKey(db, key)),
    data: data && asBuffer(data),
  };
}
