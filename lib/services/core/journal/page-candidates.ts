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

function select(
  db: Db,
  from: string,
  values: readonly (string | number)[],
  limit = candidatesMax,
): Candidates {
  const [row] = db
    .prepare<Candidates>(
      `SELECT json_group_array(id) AS ids, CASE count(*) WHEN ${limit} THEN min(id) END AS next
       FROM (SELECT id FROM ${from} LIMIT ${limit})`,
    )
    .all(...values);
  return row!;
}

const newest = 'AND id < ? ORDER BY id DESC';
const subtreeOf = 'changes WHERE cluster = ? AND path >= ? AND path < ?';

export function candidatesOf(db: Db, cluster: string, query: ChangesQuery): Candidates {
  const { path, below, job, before = Number.MAX_SAFE_INTEGER } = query;
  if (path !== undefined && below === '0')
    return select(db, `changes WHERE cluster = ? AND path = ? ${newest}`, [cluster, path, before]);
  if (path !== undefined && path !== '/') {
    const subtree = select(db, subtreeOf, [cluster, path, `${path}0`]);
    if (subtree.next === null) return subtree;
  }
  return job === undefined
    ? select(db, `changes WHERE cluster = ? AND head = 1 ${newest}`, [cluster, before])
    : select(db, `changes WHERE head = 0 AND job = ? ${newest}`, [job, before]);
}

/** So many ids are read from an index in a few milliseconds. */
const sortedMax = 20_000;
const leap = 5_000;

/** Returns the id below a long run of entries that are all of one skipped job, or null. Concurrent jobs interrupt a run. */
function endOfRun(db: Db, before: number, skipped: readonly string[]): number | null {
  const items = `changes WHERE head = 0 ${newest}`;
  const top = db.prepare<{ job: string }>(`SELECT job FROM ${items} LIMIT 1`).get(before);
  if (top === undefined || !skipped.includes(top.job)) return null;
  const far = `LIMIT 1 OFFSET ${leap}`;
  const ofAll = db.prepare<{ id: number }>(`SELECT id FROM ${items} ${far}`).get(before);
  const ofJob = db
    .prepare<{ id: number }>(`SELECT id FROM changes WHERE job = ? ${newest} ${far}`)
    .get(top.job, before);
  return ofAll !== undefined && ofAll.id === ofJob?.id ? ofAll.id : null;
}

/** Like `candidatesOf`, for the per-znode entries of all jobs. It may leave out those of the `skipped` jobs. */
export function itemCandidatesOf(
  db: Db,
  cluster: string,
  { path = '/', before = Number.MAX_SAFE_INTEGER }: ChangesQuery,
  skipped: readonly string[],
): Candidates {
  const next = skipped.length === 0 ? null : endOfRun(db, before, skipped);
  if (next !== null) return { ids: '[]', next };
  if (path !== '/') {
    const { ids } = select(db, subtreeOf, [cluster, path, `${path}0`], sortedMax);
    const all = ids.match(/\d+/g)?.map(Number) ?? [];
    if (all.length < sortedMax) {
      const older = all.filter((id) => id < before).sort((one, other) => other - one);
      const page = older.slice(0, candidatesMax);
      return { ids: JSON.stringify(page), next: older.length > page.length ? page.at(-1)! : null };
    }
  }
  return select(db, `changes WHERE cluster = ? AND head = 0 ${newest}`, [cluster, before]);
}
