import 'server-only';
import type { AuditLine } from '@/lib/access/accounts/audit';
import type { AuditQuery } from '@/lib/api/audit';
import { ApiError } from '@/lib/api/errors';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '../access/accounts';
import { currentReach } from '../access/decide';

/** Reads the audit log, filtered to the clusters and znodes on which the caller has the `audit` permission. */

/** The number of lines scanned before yielding to the event loop. */
const windowLines = 5_000;

export type Sees = (line: AuditLine) => boolean;

/** Returns a predicate for the lines that the caller may see. */
export function auditSight(): Sees {
  const reaches = new Map(consoleHost().settings.clusters.map(({ id }) => [id, currentReach(id)]));
  const all = [...reaches.values()];
  if (!all.some((reach) => reach.has('audit')))
    throw new ApiError('FORBIDDEN', `You don't have the "audit" permission.`, { right: 'audit' });
  const seesAll = all.every((reach) => reach.hasAll('audit'));
  return ({ cluster, path, details }) => {
    const reach = cluster === null ? undefined : reaches.get(cluster);
    if (seesAll || reach === undefined) return seesAll;
    // A check that compares with another subtree names that one too.
    const { otherCluster, otherPath } = details ?? {};
    if (typeof otherCluster === 'string' && !reaches.get(otherCluster)?.below('audit', String(otherPath)))
      return false;
    if (path === null) return reach.hasAll('audit');
    // A job's count of changed znodes reveals something about the whole subtree.
    return details?.items === undefined ? reach.at('audit', path) : reach.below('audit', path);
  };
}

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function placeOf(id: string | undefined): number | null {
  if (id === undefined) return null;
  const place = accounts().audit.find(id);
  if (place === null)
    throw new ApiError(
      'BAD_REQUEST',
      `The audit log has no line ${id.slice(0, 100)}. It may have been pruned; use "from" instead.`,
    );
  return place;
}

/** Yields the oldest line first. An unknown line id throws immediately, before a download begins. */
export function auditLines(query: AuditQuery, sees: Sees): AsyncGenerator<AuditLine> {
  for (const id of [query.after, query.before]) placeOf(id);
  return linesOf(query, sees);
}

async function* linesOf(query: AuditQuery, sees: Sees): AsyncGenerator<AuditLine> {
  const { audit } = accounts();
  const [dropped, last] = audit.range();
  const start = Math.max(placeOf(query.after) ?? 0, dropped);
  const end = Math.min((placeOf(query.before) ?? last + 1) - 1, last);
  const most = query.limit === 'all' ? Infinity : query.limit;
  const window = (after: number, upTo: number) => audit.between(after, upTo, query).filter(sees);
  if (query.after === undefined && most !== Infinity) {
    yield* await newest(window, start, end, most);
    return;
  }
  let count = 0;
  for (let at = start; at < end; at += windowLines) {
    for (const line of window(at, Math.min(at + windowLines, end))) {
      if (count === most) return;
      count += 1;
      yield line;
    }
    await turn();
  }
}

async function newest(
  window: (after: number, upTo: number) => AuditLine[],
  start: number,
  end: number,
  most: number,
): Promise<AuditLine[]> {
  const windows: AuditLine[][] = [];
  let count = 0;
  for (let at = end; at > start && count < most; at -= windowLines) {
    const found = window(Math.max(at - windowLines, start), at);
    windows.unshift(found);
    count += found.length;
    await turn();
  }
  return windows.flat().slice(-most);
}
