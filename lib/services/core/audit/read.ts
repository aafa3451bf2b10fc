import 'server-only';
import type { AuditLine } from '@/lib/access/accounts/audit';
import type { AuditQuery } from '@/lib/api/audit';
import { ApiError } from '@/lib/api/errors';
import { consoleHost } from '@/lib/config/host';
import { listedClusters } from '@/lib/config/listed-clusters';
import { accounts } from '../access/accounts';
import { currentPermissions } from '../access/decide';

/** Reads the audit log, filtered to the clusters and znodes on which the caller has the `audit` permission. */

/** The number of lines scanned before yielding to the event loop. */
const windowLines = 1_000;

export type AuditLinePredicate = (line: AuditLine) => boolean;

export function auditVisibility(): AuditLinePredicate {
  const permissionsByCluster = new Map(
    listedClusters(consoleHost().settings).map(({ id }) => [id, currentPermissions(id)]),
  );
  const all = [...permissionsByCluster.values()];
  if (!all.some((permissions) => permissions.has('audit')))
    throw new ApiError('FORBIDDEN', `You don't have the "audit" permission.`, { right: 'audit' });
  const seesAll = all.every((permissions) => permissions.hasAll('audit'));
  return ({ cluster, path, details }) => {
    const permissions = cluster === null ? undefined : permissionsByCluster.get(cluster);
    if (seesAll || permissions === undefined) return seesAll;
    // A check that compares with another subtree names that one too.
    const { otherCluster, otherPath } = details ?? {};
    if (
      typeof otherCluster === 'string' &&
      !permissionsByCluster.get(otherCluster)?.below('audit', String(otherPath))
    )
      return false;
    if (path === null) return permissions.hasAll('audit');
    // A job's count of changed znodes reveals something about the whole subtree.
    return details?.items === undefined ? permissions.at('audit', path) : permissions.below('audit', path);
  };
}

const yieldLoop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function sequenceOf(id: string | undefined): number | null {
  if (id === undefined) return null;
  const seq = accounts().audit.find(id);
  if (seq === null)
    throw new ApiError(
      'BAD_REQUEST',
      `The audit log has no line ${id.slice(0, 100)}. It may have been pruned; use "from" instead.`,
    );
  return seq;
}

/** Yields the oldest line first. An unknown line id throws immediately, before a download begins. */
export function auditLines(query: AuditQuery, isVisible: AuditLinePredicate): AsyncGenerator<AuditLine> {
  for (const id of [query.after, query.before]) sequenceOf(id);
  return linesOf(query, isVisible);
}

async function* linesOf(query: AuditQuery, isVisible: AuditLinePredicate): AsyncGenerator<AuditLine> {
  const { audit } = accounts();
  const [dropped, last] = audit.range();
  const start = Math.max(sequenceOf(query.after) ?? 0, dropped);
  const end = Math.min((sequenceOf(query.before) ?? last + 1) - 1, last);
  const limit = query.limit === 'all' ? Infinity : query.limit;
  const window = (after: number, upTo: number) => audit.between(after, upTo, query).filter(isVisible);
  if (query.after === undefined && limit !== Infinity) {
    yield* await newest(window, start, end, limit);
    return;
  }
  let count = 0;
  for (let at = start; at < end; at += windowLines) {
    for (const line of window(at, Math.min(at + windowLines, end))) {
      if (count === limit) return;
      count += 1;
      yield line;
    }
    await yieldLoop();
  }
}

async function newest(
  window: (after: number, upTo: number) => AuditLine[],
  start: number,
  end: number,
  limit: number,
): Promise<AuditLine[]> {
  const windows: AuditLine[][] = [];
  let count = 0;
  for (let at = end; at > start && count < limit; at -= windowLines) {
    const found = window(Math.max(at - windowLines, start), at);
    windows.unshift(found);
    count += found.length;
    await yieldLoop();
  }
  return windows.flat().slice(-limit);
}
