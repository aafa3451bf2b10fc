import type { ChangesQuery } from '@/lib/api/changes';
import type { Db } from '@/lib/store/sqlite/driver';

/**
 * Chooses the entries that one page of the journal examines. No index has a subtree in the order of time, so a filter
 * may skip most of them. They come from an index alone, which bounds the work of a page.
 */

/** Each may be on a page of its own, which is not in memory. */
const candidatesMax = 500;

interface Candidates {
  /** A JSON array. */
  readonly ids: string;
  /** Where the next page continues if these entries do not fill this one. Null if there are no others. */
  readonly next: number | null;
}

function select(db: Db, from: string, values: readonly (string | number)[]): Candidates {
  const [row] = db
    .prepare<Candidates>(
      `SELECT json_group_array(id) AS ids, CASE count(*) WHEN ${candidatesMax} THEN min(id) END AS next
       FROM (SELECT id FROM ${from} LIMIT ${candidatesMax})`,
    )
    .all(values);
  return row!;
}

const newest = 'AND id < ? ORDER BY id DESC';

export function candidatesOf(db: Db, cluster: string, query: ChangesQuery, head: 0 | 1): Candidates {
  const { path, below, job, before = Number.MAX_SAFE_INTEGER } = query;
  if (path !== undefined && below === '0')
    return select(db, `changes WHERE cluster = ? AND path = ? ${newest}`, [cluster, path, before]);
  if (path !== undefined && path !== '/') {
    const subtree = select(db, 'changes WHERE cluster = ? AND path >= ? AND path < ?', [
      cluster,
      path,
      `${path}0`,
    ]);
    if (subtree.next === null) return subtree;
  }
  return job === undefined
    ? select(db, `changes WHERE cluster = ? AND head = ? ${newest}`, [cluster, head, before])
    : select(db, `changes WHERE head = 0 AND job = ? ${newest}`, [job, before]);
}
