import 'server-only';
import type { AuditLine } from '@/lib/access/accounts/audit';
import type { ClusterPermissions } from '@/lib/access/roles';
import { ApiError } from '@/lib/api/errors';
import { consoleHost } from '@/lib/config/host';
import { listedClusters } from '@/lib/config/listed-clusters';
import { currentPermissions } from '../access/decide';

/** Limits the audit log to the clusters and znodes on which the caller has the `audit` permission. */

export interface AuditVisibility {
  /** Whether the caller may see the whole line. */
  sees(line: AuditLine): boolean;
  /** Returns which znodes of a subtree the caller may see in the lists of jobs. */
  znodesBelow(cluster: string, root: string): 'all' | 'none' | ((path: string) => boolean);
}

function seesLine(
  byCluster: ReadonlyMap<string, ClusterPermissions>,
  { cluster, path, details }: AuditLine,
): boolean {
  const permissions = cluster === null ? undefined : byCluster.get(cluster);
  if (permissions === undefined) return false;
  // A check that compares with another subtree names that one too.
  const { otherCluster, otherPath } = details ?? {};
  if (typeof otherCluster === 'string' && !byCluster.get(otherCluster)?.below('audit', String(otherPath)))
    return false;
  if (path === null) return permissions.hasAll('audit');
  // A job's count of changed znodes reveals something about the whole subtree.
  return details?.items === undefined ? permissions.at('audit', path) : permissions.below('audit', path);
}

export function auditVisibility(): AuditVisibility {
  const byCluster = new Map(
    listedClusters(consoleHost().settings).map(({ id }) => [id, currentPermissions(id)]),
  );
  const all = [...byCluster.values()];
  if (!all.some((permissions) => permissions.has('audit')))
    throw new ApiError('FORBIDDEN', `You don't have the "audit" permission.`, { right: 'audit' });
  const seesAll = all.every((permissions) => permissions.hasAll('audit'));
  return {
    sees: (line) => seesAll || seesLine(byCluster, line),
    znodesBelow(cluster, root) {
      const permissions = byCluster.get(cluster);
      if (seesAll || permissions?.below('audit', root)) return 'all';
      if (!permissions?.at('audit', root) && !permissions?.leads('audit', root)) return 'none';
      return (path) => permissions.at('audit', path);
    },
  };
}
