import 'server-only';
import { z } from 'zod';
import type { AclEntry } from '@/lib/api/common';
import { childSkipReason } from '@/lib/api/job-reasons';
import { jobListedMax, skippedChildren, type SkippedChild } from '@/lib/api/jobs';
import { parseStored } from '@/lib/base/stored-json';
import { storedAcl } from '@/lib/services/core/databases/stored-values';
import { countWithin } from '@/lib/services/core/databases/within-bytes';
import { withClusterId } from '@/lib/services/core/databases/journal-keys';
import { asBuffer } from '@/lib/store/sqlite/blob';
import type { Db } from '@/lib/store/sqlite/driver';
import type { ItemFailure } from '../items/apply';
import type { JobItem } from '../items/item';
import { itemStates } from './job-items';
import { storedItemArgs } from './stored-job';

/** Stores what a cleanup needs to leave each child whole after a crash, and the children that it skipped. */

const skip = z.object({ why: childSkipReason, znode: z.string() });
/** Why a child is not deleted, and the znode that shows it. */
export type Skip = z.infer<typeof skip>;

const storedProgress = z.looseObject({
  skipped: skippedChildren.default({ children: 0, znodes: 0, listed: [] }),
  /** The items of a transaction whose outcome is not stored yet. */
  sending: z.array(z.int()).default([]),
  /** The child that is being deleted in several transactions. `first` and `last` enclose its items. */
  partial: z
    .object({ path: z.string(), first: z.int(), last: z.int(), skip: skip.nullable(), restored: z.int() })
    .nullable()
    .default(null),
});
type Progress = z.infer<typeof storedProgress>;
export type PartialChild = NonNullable<Progress['partial']>;

/** All that is needed to create a deleted znode again. */
export interface SavedZnode {
  readonly seq: number;
  readonly data: Buffer | null;
  readonly acl: readonly AclEntry[];
  /** The number of its next sequential child. */
  readonly counter: number;
}

export interface ItemOutline {
  readonly seq: number;
  readonly path: string;
  readonly state: number;
  readonly valueBytes: number;
}

export interface Settlement {
  readonly seqs: readonly number[];
  readonly state: 'done' | 'failed' | 'skipped';
  readonly reason?: ItemFailure;
}

const pageRows = 1_000;
const outline = `seq, path, state, coalesce(json_extract(args, '$.reads'), 0) AS valueBytes`;
const amongSeqs = 'job = ? AND seq IN (SELECT value FROM json_each(?))';

export class CleanupStore {
  private current: Progress;

  constructor(
    private readonly db: Db,
    private readonly job: string,
  ) {
    const row = db.prepare<{ cleanup: string | null }>('SELECT cleanup FROM jobs WHERE id = ?').get(job);
    this.current = parseStored(storedProgress, row?.cleanup ?? '{}', `job ${job}`);
  }

  get progress(): Readonly<Progress> {
    return this.current;
  }

  /** Returns the next page of pending items, in execution order. */
  pendingAfter(seq: number): ItemOutline[] {
    return this.db
      .prepare<ItemOutline>(
        `SELECT ${outline} FROM jobItems INDEXED BY jobItemsByState
         WHERE job = ? AND state = ${itemStates.pending} AND seq > ? ORDER BY seq LIMIT ${pageRows}`,
      )
      .all(this.job, seq);
  }

  isPending(seq: number): boolean {
    const query = `SELECT 1 FROM jobItems WHERE job = ? AND seq = ? AND state = ${itemStates.pending}`;
    return this.db.prepare(query).get(this.job, seq) !== undefined;
  }

  /** Yields the items of a child in any state, parents first. */
  *pagesOf({ path, first, last }: PartialChild): Generator<ItemOutline[]> {
    const query = this.db.prepare<ItemOutline>(
      `SELECT ${outline} FROM jobItems WHERE job = ? AND seq BETWEEN ? AND ? ORDER BY seq DESC LIMIT ${pageRows}`,
    );
    for (let from = last; ;) {
      const rows = query.all(this.job, first, from);
      if (rows.length === 0) return;
      // The items of several children can be interleaved.
      yield rows.filter((row) => row.path === path || row.path.startsWith(`${path}/`));
      from = rows.at(-1)!.seq - 1;
    }
  }

  /** Returns the items in the order of `seqs`. */
  items(seqs: readonly number[]): JobItem[] {
    const rows = this.db
      .prepare<Omit<JobItem, 'args'> & { args: string }>(
        `SELECT seq, cluster, op, path, args FROM jobItems WHERE ${amongSeqs}`,
      )
      .all(this.job, JSON.stringify(seqs));
    const bySeq = new Map(rows.map((row) => [row.seq, row]));
    return seqs.map((seq) => {
      const row = bySeq.get(seq)!;
      return { ...withClusterId(this.db, row), args: parseStored(storedItemArgs, row.args, 'job item') };
    });
  }

  save(znodes: readonly SavedZnode[]): void {
    const insert = this.db.prepare('INSERT OR REPLACE INTO savedZnodes VALUES (?, ?, ?, ?, ?)');
    this.db.transaction(() => {
      for (const { seq, acl, counter, data } of znodes)
        insert.run(this.job, seq, JSON.stringify(acl), counter, data);
    })();
  }

  /** Returns how many of these items fit into `bytes`, and the saved znodes among them. */
  saved(seqs: readonly number[], bytes: number): { count: number; znodes: Map<number, SavedZnode> } {
    const select = (columns: string, of: readonly number[]): unknown[] =>
      this.db
        .prepare(`SELECT ${columns} FROM savedZnodes WHERE ${amongSeqs}`)
        .all(this.job, JSON.stringify(of));
    const sizes = select('seq, length(data) AS bytes', seqs) as { seq: number; bytes: number | null }[];
    const bySeq = new Map(sizes.map((one) => [one.seq, one]));
    const count = countWithin(
      seqs.map((seq) => bySeq.get(seq) ?? { bytes: 0 }),
      bytes,
    );
    const rows = select('seq, acl, counter, data', seqs.slice(0, count)) as (Omit<
      SavedZnode,
      'acl' | 'data'
    > & {
      acl: string;
      data: Uint8Array | null;
    })[];
    const znodes = rows.map(({ acl, data, ...row }) => ({
      ...row,
      acl: parseStored(storedAcl, acl, 'saved znode'),
      data: data && asBuffer(data),
    }));
    return { count, znodes: new Map(znodes.map((znode) => [znode.seq, znode])) };
  }

  /** Deletes a page of saved znodes, and returns whether there were any. */
  dropSaved(): boolean {
    const page = `SELECT rowid FROM savedZnodes WHERE job = ? LIMIT ${pageRows}`;
    return this.db.prepare(`DELETE FROM savedZnodes WHERE rowid IN (${page})`).run(this.job).changes > 0;
  }

  /** Stores all of this atomically. A done item may be settled again, because its znode can be restored. */
  update(
    changes: Partial<Pick<Progress, 'sending' | 'partial'>>,
    settlements: readonly Settlement[] = [],
    children: readonly SkippedChild[] = [],
  ): void {
    const { db, job, current } = this;
    this.current = db.transaction(() => {
      const counts = { done: 0, failed: 0, skipped: 0 };
      for (const { seqs, state, reason } of settlements) {
        const move = (from: number): number =>
          db
            .prepare(
              `UPDATE jobItems INDEXED BY jobItemsByState SET state = ?, code = ?, message = ? WHERE ${amongSeqs} AND state = ?`,
            )
            .run(
              itemStates[state],
              reason?.code ?? null,
              reason?.message ?? null,
              job,
              JSON.stringify(seqs),
              from,
            ).changes;
        const undone = state === 'done' ? 0 : move(itemStates.done);
        counts[state] += undone + move(itemStates.pending);
        counts.done -= undone;
      }
      const skipped = {
        children: current.skipped.children + children.length,
        znodes: current.skipped.znodes + counts.skipped,
        listed: [...current.skipped.listed, ...children].slice(0, jobListedMax),
      };
      const next = { ...current, ...changes, skipped };
      db.prepare('UPDATE jobs SET done = done + ?, faults = faults + ?, cleanup = ? WHERE id = ?').run(
        counts.done,
        counts.failed,
        JSON.stringify(next),
        job,
      );
      return next;
    })();
  }
}
