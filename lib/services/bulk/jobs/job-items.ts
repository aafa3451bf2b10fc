import 'server-only';
import type { AclEntry } from '@/lib/api/common';
import type { Substitution } from '@/lib/api/comparisons';
import type { JobItemRow, JobOp } from '@/lib/api/jobs';
import { parseStored } from '@/lib/base/stored-json';
import { consoleHost } from '@/lib/config/host';
import type { NodeKind } from '@/lib/protocol/owners';

import { countWithin } from '@/lib/services/core/databases/within-bytes';
import type { Db } from '@/lib/services/core/databases/db';
import { storedItemArgs } from './stored-job';

/**
 * The items of all jobs, in the order of their numbers. There may be millions: each question reads a bounded part of them by an
 * index.
 */

/** Items are done in the order of their numbers. Each operation has numbers of its own, and those of deletes go down. */
export const stages: Readonly<Record<JobOp, number>> = { create: 0, set: 1, acl: 2, delete: 3 };
export const stageSize = 2 ** 40;

const pending = 0;
const succeeded = 1;
const faulty = 2;
/** SQLite would look through all items of a job, since they are in order already. */
const byState = 'jobItems INDEXED BY jobItemsByState';
/** Rows read or dropped at a time where all are wanted; others are served in between. */
const pageRows = 1_000;

export interface ItemArgs {
  /** Of the data, for set and delete; of the ACL for acl. */
  readonly version?: number;
  /** Of the ACL, for a delete. */
  readonly aversion?: number;
  /** What identifies the znode meant, in hex. */
  readonly czxid?: string;
  readonly mzxid?: string;
  readonly acl?: readonly AclEntry[];
  /** Bytes of other znodes' or older values that doing it reads, where they are many. */
  readonly reads?: number;
  /** What a create makes; without it a persistent znode. */
  readonly kind?: NodeKind;
  /** The value comes from a recorder, which sees what ACLs hide. */
  readonly isRecorded?: boolean;
  /** Of a recorded value that is set: the ACL that the znode had with it. */
  readonly recordedAcl?: readonly AclEntry[];
  /** Of a sync: the replacements that rules made in the value. */
  readonly substitutions?: readonly Substitution[];
  /** Of a sync: the value has ignored fields of the left side. */
  readonly copiesIgnored?: boolean;
  /** Where a create's value is read from when its turn comes. */
  readonly source?: {
    readonly cluster: string;
    readonly path: string;
    readonly czxid: string;
    readonly mzxid: string;
  };
}

export interface NewItem {
  readonly cluster: string;
  readonly op: JobOp;
  readonly path: string;
  readonly args: ItemArgs;
  readonly data?: Buffer | null;
}

export interface JobItem extends NewItem {
  readonly seq: number;
}

export interface ItemResult {
  readonly seq: number;
  readonly fault: { readonly code: string; readonly message: string } | null;
}

interface StoredItem {
  readonly seq: number;
  readonly cluster: string;
  readonly op: JobOp;
  readonly path: string;
  readonly args: string;
  readonly data: Buffer | null;
}

const rowColumns = `seq, op, path, CASE state WHEN ${pending} THEN 'pending' WHEN ${succeeded} THEN 'done' ELSE 'failed' END
  AS state, code, message`;

export interface ItemsQuery {
  /** Items after this number; the first page has none. */
  readonly after?: number | undefined;
  readonly op?: JobOp | undefined;
  readonly limit: number;
}

export class JobItems {
  private isSweeping = false;

  constructor(private readonly db: Db) {}

  add(job: string, items: readonly JobItem[]): void {
    const insert = this.db.prepare(
      `INSERT INTO jobItems (job, seq, cluster, op, path, args, data, state) VALUES (?, ?, ?, ?, ?, ?, ?, ${pending})`,
    );
    this.db.transaction(() => {
      for (const { seq, cluster, op, path, args, data = null } of items)
        insert.run(job, seq, cluster, op, path, JSON.stringify(args), data);
      this.db.prepare('UPDATE jobs SET items = items + ? WHERE id = ?').run(items.length, job);
    })();
  }

  /** Takes items out of a plan that has not run. */
  remove(job: string, seqs: readonly number[]): void {
    const remove = this.db.prepare('DELETE FROM jobItems WHERE job = ? AND seq = ?');
    this.db.transaction(() => {
      for (const seq of seqs) remove.run(job, seq);
      this.db.prepare('UPDATE jobs SET items = items - ? WHERE id = ?').run(seqs.length, job);
    })();
  }

  /** The next items in order; `bytes` bounds what their own data adds up to, though one always comes. */
  next(job: string, limit: number, bytes: number): JobItem[] {
    const first = (columns: string, count: number) =>
      this.db
        .prepare(
          `SELECT ${columns} FROM ${byState} WHERE job = ? AND state = ${pending} ORDER BY seq LIMIT ?`,
        )
        .all(job, count);
    const sizes = first('length(data) AS bytes', limit) as { bytes: number | null }[];
    const rows = first('seq, cluster, op, path, args, data', countWithin(sizes, bytes)) as StoredItem[];
    return rows.map(itemOf);
  }

  /** Each item is settled once. */
  settle(job: string, results: readonly ItemResult[]): void {
    const update = this.db.prepare(
      'UPDATE jobItems SET state = ?, code = ?, message = ?, data = NULL WHERE job = ? AND seq = ?',
    );
    const failed = results.filter(({ fault }) => fault !== null).length;
    this.db.transaction(() => {
      for (const { seq, fault } of results) {
        const state = fault === null ? succeeded : faulty;
        update.run(state, fault?.code ?? null, fault?.message ?? null, job, seq);
      }
      this.db
        .prepare('UPDATE jobs SET done = done + ?, faults = faults + ? WHERE id = ?')
        .run(results.length - failed, failed, job);
    })();
  }

  get(job: string, seq: number): JobItem | null {
    const row = this.db
      .prepare('SELECT seq, cluster, op, path, args, data FROM jobItems WHERE job = ? AND seq = ?')
      .get(job, seq) as StoredItem | undefined;
    return row === undefined ? null : itemOf(row);
  }

  /** A page of items in order, with what became of each. */
  page(job: string, { after = -1, op, limit }: ItemsQuery): JobItemRow[] {
    const rows = `SELECT ${rowColumns} FROM jobItems WHERE job = ? AND seq > ?`;
    if (op === undefined)
      return this.db.prepare(`${rows} ORDER BY seq LIMIT ?`).all(job, after, limit) as JobItemRow[];
    const first = this.firstOf(job, op);
    return this.db
      .prepare(`${rows} AND seq < ? AND op = ? ORDER BY seq LIMIT ?`)
      .all(job, Math.max(after, first - 1), first + stageSize, op, limit) as JobItemRow[];
  }

  /** Where the numbers of an operation begin. A plan that undoes a job has all its items in the first stage. */
  private firstOf(job: string, op: JobOp): number {
    const first = stages[op] * stageSize;
    const own = this.db
      .prepare('SELECT seq FROM jobItems WHERE job = ? AND seq >= ? AND seq < ? LIMIT 1')
      .get(job, first, first + stageSize);
    return own === undefined ? 0 : first;
  }

  /** All of them, for the report. */
  *report(job: string): Generator<JobItemRow> {
    for (let after = -1; ;) {
      const rows = this.page(job, { after, limit: pageRows });
      yield* rows;
      if (rows.length < pageRows) return;
      after = rows.at(-1)!.seq;
    }
  }

  /** All of them with their values, one at a time. */
  *whole(job: string): Generator<JobItem> {
    for (const { seq } of this.report(job)) {
      const item = this.get(job, seq);
      if (item !== null) yield item;
    }
  }

  has(job: string, cluster: string, path: string): boolean {
    const one = this.db.prepare('SELECT 1 FROM jobItems WHERE job = ? AND cluster = ? AND path = ? LIMIT 1');
    return one.get(job, cluster, path) !== undefined;
  }

  /** Where items that are still to be done create, set or delete; ACLs are not noticed by watches. */
  *pending(job: string): Generator<{ cluster: string; path: string }> {
    const some = this.db.prepare(
      `SELECT seq, cluster, op, path FROM ${byState} WHERE job = ? AND state = ${pending} AND seq > ?
       ORDER BY seq LIMIT ${pageRows}`,
    );
    for (let after = -1; ;) {
      const rows = some.all(job, after) as { seq: number; cluster: string; op: JobOp; path: string }[];
      for (const { cluster, op, path } of rows) if (op !== 'acl') yield { cluster, path };
      if (rows.length < pageRows) return;
      after = rows.at(-1)!.seq;
    }
  }

  /** The clusters that the items are about: a move has those of one before those of the other. */
  clustersOf(job: string): string[] {
    const end = (order: 'ASC' | 'DESC') =>
      this.db.prepare(`SELECT cluster FROM jobItems WHERE job = ? ORDER BY seq ${order} LIMIT 1`).get(job);
    const ends = [end('ASC'), end('DESC')] as ({ cluster: string } | undefined)[];
    return [...new Set(ends.flatMap((one) => (one === undefined ? [] : [one.cluster])))];
  }

  faults(job: string, limit: number): { path: string; code: string; message: string }[] {
    return this.db
      .prepare(
        `SELECT path, code, message FROM ${byState} WHERE job = ? AND state = ${faulty} ORDER BY seq LIMIT ?`,
      )
      .all(job, limit) as { path: string; code: string; message: string }[];
  }

  sample(job: string, limit: number): { op: JobOp; path: string }[] {
    return this.db
      .prepare('SELECT op, path FROM jobItems WHERE job = ? ORDER BY seq LIMIT ?')
      .all(job, limit) as { op: JobOp; path: string }[];
  }

  /** Drops the items of jobs that are not kept any more, some at a time. What a closed database leaves is dropped later. */
  async sweep(): Promise<void> {
    if (this.isSweeping) return;
    this.isSweeping = true;
    try {
      for (let job = this.orphaned(); job !== null && this.db.open; job = this.orphaned()) {
        this.db
          .prepare(
            `DELETE FROM jobItems WHERE job = ? AND seq <=
               (SELECT max(seq) FROM (SELECT seq FROM jobItems WHERE job = ? ORDER BY seq LIMIT ${pageRows}))`,
          )
          .run(job, job);
        await new Promise((resolve) => setImmediate(resolve));
        if (!this.db.open) return;
      }
    } catch (error) {
      // On a full disk, say. The next job that is kept tries again.
      consoleHost().log.warn(
        { event: 'jobItemsNotDropped', err: error },
        'items of old jobs could not be dropped',
      );
    } finally {
      this.isSweeping = false;
    }
  }

  /** Goes from job to job by the index, not from item to item. */
  private orphaned(): string | null {
    const row = this.db
      .prepare(
        `WITH RECURSIVE held (job) AS (
           SELECT min(job) FROM jobItems
           UNION ALL SELECT (SELECT min(job) FROM jobItems WHERE job > held.job) FROM held WHERE held.job IS NOT NULL)
         SELECT job FROM held WHERE job IS NOT NULL AND job NOT IN (SELECT id FROM jobs) LIMIT 1`,
      )
      .get() as { job: string } | undefined;
    return row?.job ?? null;
  }
}

function itemOf({ args, data, ...row }: StoredItem): JobItem {
  return {
    ...row,
    args: parseStored(storedItemArgs, args, 'job item'),
    data: data === null ? null : Buffer.from(data),
  };
}
