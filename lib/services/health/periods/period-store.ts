import { z } from 'zod';
import { withoutReasoning } from '@/lib/api/causes';
import { subjectOf } from '@/lib/api/problem-kinds';
import { problem as problemSchema } from '@/lib/api/problems';
import { parseStored } from '@/lib/base/stored-json';

import { burst } from './bursts';
import type { Period } from './periods';
import type { Db } from '@/lib/store/sqlite/driver';
import { clustersIn, writeInSteps } from '@/lib/services/core/databases/steps';

/** Stores problems with their start and end, limited by age and by count per cluster. */

export const problemsKeptMs = 90 * 86_400_000;
export const problemsKeptMax = 2_000;
/** The rest of a burst has a limit of its own, so that it displaces nothing else. */
const surplusKeptMax = 5_000;
/** A reader that filters periods asks for all, so that neither hidden ones nor a burst fill its list. */
export const periodsMax = problemsKeptMax + surplusKeptMax;

interface PeriodRow {
  readonly began: number;
  readonly seen: number;
  readonly ended: number | null;
  readonly problem: string;
}

const storedProblem = problemSchema.extend({ isEndUnknown: z.boolean().optional() });

function periodOf({ problem: text, ...row }: PeriodRow): Period {
  const { isEndUnknown, ...problem } = parseStored(storedProblem, text, 'problem');
  return { ...row, problem, ...(isEndUnknown === true && { isEndUnknown }) };
}

const columns = 'began, seen, ended, problem';

const field = (name: string): string => `iif(json_valid(problem), problem ->> '${name}', NULL)`;
/** The subjects of a burst beyond its worst ones. */
const isSurplus = `(${field('target')} IS NOT NULL AND row_number() OVER (
  PARTITION BY kind, CAST(began / ${burst.spanMs} AS INTEGER) ORDER BY ${field('tone')} = 'danger' DESC, ${field('affected')} DESC
) > ${burst.listedMax})`;

export class PeriodStore {
  constructor(private readonly db: Db) {}

  put(cluster: string, periods: readonly Period[]): void {
    if (periods.length > 0) this.db.transaction(() => this.write(cluster, periods))();
  }

  /** Like `put`, within the caller's transaction. */
  write(cluster: string, periods: readonly Period[]): void {
    const statement = this.db.prepare(
      `INSERT INTO problems (cluster, began, kind, member, seen, ended, problem) VALUES (?, ?, ?, ?, ?, ?, ?)
       ON CONFLICT (cluster, began, kind, member) DO UPDATE SET
         seen = excluded.seen, ended = excluded.ended, problem = excluded.problem`,
    );
    const remove = this.db.prepare(
      'DELETE FROM problems WHERE cluster = ? AND began = ? AND kind = ? AND member = ?',
    );
    for (const { problem, formerBegan } of periods)
      if (formerBegan !== undefined) remove.run(cluster, formerBegan, problem.kind, subjectOf(problem) ?? '');
    for (const { problem, began, seen, ended, isEndUnknown } of periods)
      statement.run(
        cluster,
        began,
        problem.kind,
        subjectOf(problem) ?? '',
        seen,
        ended,
        JSON.stringify({
          ...withoutReasoning(problem),
          began: undefined,
          unchecked: undefined,
          isEndUnknown,
        }),
      );
  }

  /** Returns the periods that have not ended, including those from before a restart. */
  open(cluster: string): Period[] {
    const rows = this.db.prepare<PeriodRow>(
      `SELECT ${columns} FROM problems INDEXED BY problemsOpen WHERE cluster = ? AND ended IS NULL`,
    );
    return rows.all(cluster).map(periodOf);
  }

  /** Returns the periods that overlap the range, newest first. The limit first cuts bursts, and then the oldest. */
  list(cluster: string, { from, to, limit }: { from: number; to: number; limit: number }): Period[] {
    const rows = this.db
      .prepare<PeriodRow>(
        `SELECT * FROM (
           SELECT ${columns} FROM problems WHERE cluster = ? AND began <= ? AND seen >= ?
           ORDER BY ${isSurplus}, began DESC LIMIT ?
         ) ORDER BY began DESC`,
      )
      .all(cluster, to, from, limit);
    return rows.map(periodOf);
  }

  /** Returns the newest period of one problem. */
  last(cluster: string, kind: string, subject: string | null): Period | null {
    const row = this.db
      .prepare<PeriodRow>(
        `SELECT ${columns} FROM problems INDEXED BY problemsBySubject
         WHERE cluster = ? AND kind = ? AND member = ? ORDER BY seen DESC, began DESC LIMIT 1`,
      )
      .get(cluster, kind, subject ?? '');
    return row === undefined ? null : periodOf(row);
  }

  /** Prunes one cluster in each step. */
  prune(now: number): Promise<void> {
    const clusters = this.db.prepare<{ name: string }>(clustersIn('problems')).all();
    const expired = this.db.prepare('DELETE FROM problems WHERE cluster = ?1 AND began < ?2 AND seen < ?2');
    const surplus = this.db.prepare(
      `DELETE FROM problems WHERE cluster = ?1 AND ended IS NOT NULL AND (began, kind, member) IN (
         SELECT began, kind, member FROM (
           SELECT *, row_number() OVER (PARTITION BY isSurplus ORDER BY began DESC) AS place FROM (
             SELECT began, kind, member, ${isSurplus} AS isSurplus FROM problems WHERE cluster = ?1)
         ) WHERE place > iif(isSurplus, ?2, ?3))`,
    );
    return writeInSteps(this.db, () => {
      const cluster = clusters.pop()?.name;
      if (cluster === undefined) return false;
      expired.run(cluster, now - problemsKeptMs);
      surplus.run(cluster, surplusKeptMax, problemsKeptMax);
      return true;
    });
  }
}
