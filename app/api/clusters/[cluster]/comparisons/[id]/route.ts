import { clusterGet, clusterRoute } from '@/lib/services/http';
import { comparisonRules, comparisonView } from '@/lib/api/comparisons';
import { changeRules, readComparison, stopComparison } from '@/lib/services/bulk/compare/comparisons';

export const GET = clusterGet(
  { params: ['id'], permission: 'read', where: 'somewhere', reply: comparisonView },
  (cluster, { params }) => readComparison(cluster, params.id),
);

export const PUT = clusterRoute(
  {
    params: ['id'],
    permission: 'read',
    where: 'somewhere',
    act: 'read',
    body: comparisonRules,
    reply: comparisonView,
  },
  (cluster, { params, body }) => changeRules(cluster, params.id, body),
);

export const DELETE = clusterRoute(
  { params: ['id'], permission: 'read', where: 'somewhere', act: 'read', reply: comparisonView },
  (cluster, { params }) => stopComparison(cluster, params.id),
);
