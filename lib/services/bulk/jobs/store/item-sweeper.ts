import 'server-only';
import { consoleHost } from '@/lib/config/host';
import { writeInSteps } from '@/lib/services/core/databases/steps';
import { countWithin } from '@/lib/services/core/databases/within-bytes';
import type { Db } from '@/lib/store/sqlite/driver';

/** The limits of one step, so that other requests are served in between. */
const pageRows = 1_000;
const dropBytesMax = 16 * 2 ** 20;

export class ItemSweeper {
  private sweeping: Promise<void> | null = null;
  /** The sweep has passed the jobs up to this id. Null once it has passed all. */
  private sweptTo: string | null = null;

  constructor(private readonly db: Db) {}

  /**
   * Deletes the items of pruned jobs in batches. A sweep that is running starts over, and both callers wait for it. If the
   * database closes, a later sweep deletes the rest.
   */
  sweep(): Promise<void> {
    this.sweptTo = '';
    return (this.sweeping ??= this.sweepAll());
  }

  private async sweepAll(): Promise<void> {
    try {
      // Another sweep may be requested between the last step and the end of this one.
      do await writeInSteps(this.db, () => this.sweepStep());
      while (this.sweptTo !== null && this.db.open);
    } catch (error) {
      // For example, the disk is full. The sweep is retried when the next job is pruned.
      consoleHost().log.warn(
        { event: 'jobItemsNotDropped', err: error },
        'items of old jobs could not be dropped',
      );
    } finally {
      this.sweeping = null;
    }
  }

  /** Skips from job to job in the index, and deletes a batch if one was pruned. Returns false after the last job. */
  private sweepStep(): boolean {
    const [row] = this.db
      .prepare<{ job: string | null; isKept: number }>(
        `WITH RECURSIVE held (job, number) AS (
           SELECT min(job), 1 FROM jobItems WHERE job > ?
           UNION ALL SELECT (SELECT min(job) FROM jobItems WHERE job > held.job), number + 1 FROM held
           WHERE held.job IN (SELECT id FROM jobs) AND number < ${pageRows})
         SELECT job, job IN (SELECT id FROM jobs) AS isKept FROM held ORDER BY number DESC LIMIT 1`,
      )
      .all(this.sweptTo);
    const { job, isKept } = row!;
    if (job === null || isKept === 1 || !this.dropBatch(job)) this.sweptTo = job;
    return job !== null;
  }

  /** Returns whether the job may have more items. */
  private dropBatch(job: string): boolean {
    const rows = this.db
      .prepare<{ seq: number; bytes: number | null }>(
        `SELECT seq, length(data) AS bytes FROM jobItems WHERE job = ? ORDER BY seq LIMIT ${pageRows}`,
      )
      .all(job);
    const count = countWithin(rows, dropBytesMax);
    this.db.prepare('DELETE FROM jobItems WHERE job = ? AND seq <= ?').run(job, rows[count - 1]!.seq);
    return count < rows.length || count === pageRows;
  }
}
