import { clusterRoute } from '@/lib/services/http';
import { comparisonRequest, comparisonView } from '@/lib/api/comparisons';
import { startComparison } from '@/lib/services/bulk/compare/comparisons';

/** Changes nothing, so read-only clusters allow it. The caller's permissions are checked on both sides. */
export const POST = clusterRoute(
  { permission: 'read', where: 'somewhere', act: 'read', body: comparisonRequest, reply: comparisonView },
  (cluster, { body }) => startComparison(cluster, body),
);
