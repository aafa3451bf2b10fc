import { clusterGet, clusterRoute } from '@/lib/services/http';
import { comparisonRules, comparisonView } from '@/lib/api/comparisons';
import { changeRules, readComparison, stopComparison } from '@/lib/services/bulk/compare/comparisons';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'read', where: 'somewhere', reply: comparisonView },
  (cluster, { params }) => readComparison(cluster, params.id ?? ''),
);

export const PUT = clusterRoute(
  { right: 'read', where: 'somewhere', act: 'read', body: comparisonRules, reply: comparisonView },
  (cluster, { params, body }) => changeRules(cluster, params.id ?? '', body),
);

export const DELETE = clusterRoute(
  { right: 'read', where: 'somewhere', act: 'read', reply: comparisonView },
  (cluster, { params }) => stopComparison(cluster, params.id ?? ''),
);
