import 'server-only';
import type { ChangeRow, ChangesQuery, ChangesResponse } from '@/lib/api/changes';
import { findJobKind } from '@/lib/api/job-kinds';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentVisibility } from '../access/visibility';
import { journalIsDurable } from '../databases/journal-database';
import { journal, journalSize } from './journal';

/** Filters the history for the caller. Hidden znodes and the hidden side of a copy are left out. */

/** The number of rows scanned before yielding to the event loop. */
const scanBatchSize = 500;

const seesBelow = (cluster: string, path: string): boolean => currentVisibility(cluster).seesBelow(path);

/** If only one side of a copy or move is visible, returns just that side. */
function visibleSide(
  cluster: string,
  row: ChangeRow,
  { from, to }: NonNullable<ChangeRow['copy']>,
): ChangeRow | null {
  const isTo = seesBelow(cluster, to);
  const isFrom = seesBelow(from.cluster, from.path);
  if (isTo && isFrom) return row;
  const path = isTo ? to : isFrom && from.cluster === cluster ? from.path : null;
  return path === null ? null : { ...row, path, copy: null, message: null };
}

/**
 * Returns the row as the caller may see it, or null. A job's summary is visible only to a caller who sees everything
 * that the job touched. Others see its changes to single znodes.
 */
export function visibleChange(cluster: string, row: ChangeRow): ChangeRow | null {
  if (row.copy !== null) return visibleSide(cluster, row, row.copy);
  const visibility = currentVisibility(cluster);
  if (visibility.isWhole) return row;
  const { path, kind, job, message } = row;
  const jobKind = findJobKind(kind);
  // A command's path is a member. Older copies did not record their source.
  if (!path.startsWith('/') || (jobKind !== null && jobKind.source !== null)) return null;
  if (!(jobKind === null ? visibility.sees(path) : visibility.seesBelow(path))) return null;
  if (job === null || message === null) return row;
  // The error message of one znode in a job may name the job's other znodes.
  const head = row.items === null ? journal().head(job) : null;
  return head === null || visibleChange(head.cluster, head.row)?.message === head.row.message
    ? row
    : { ...row, message: null };
}

export async function listChanges(cluster: ClusterSettings, query: ChangesQuery): Promise<ChangesResponse> {
  const store = journal();
  const durable = journalIsDurable();
  const { isWhole, showsName: shows } = currentVisibility(cluster.id);
  if (query.path !== undefined && !shows(query.path))
    return { changes: [], more: false, kept: null, durable };
  const changes: ChangeRow[] = [];
  for (let { before } = query; ;) {
    const page = store.list(cluster.id, {
      ...query,
      before,
      limit: isWhole ? query.limit + 1 : scanBatchSize,
    });
    changes.push(...page.changes.flatMap((row) => visibleChange(cluster.id, row) ?? []));
    if (page.next === null || changes.length > query.limit) break;
    before = page.next;
    await new Promise((resolve) => setImmediate(resolve));
  }
  // The journal's size would reveal something about hidden changes.
  const kept = isWhole ? journalSize() : null;
  return { changes: changes.slice(0, query.limit), more: changes.length > query.limit, kept, durable };
}
