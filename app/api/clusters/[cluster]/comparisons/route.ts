import { clusterRoute } from '@/lib/services/http';
import { comparisonRequest, comparisonView } from '@/lib/api/comparisons';
import { startComparison } from '@/lib/services/bulk/compare/comparisons';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

/** Reads only, so read-only clusters are compared too. Each side is checked with the rights of whoever asks. */
export const POST = clusterRoute(
  { right: 'read', where: 'somewhere', act: 'read', body: comparisonRequest, reply: comparisonView },
  (cluster, { body }) => startComparison(cluster, body),
);
