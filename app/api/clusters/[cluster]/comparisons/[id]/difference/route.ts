import { clusterGet } from '@/lib/services/http';
import { differenceQuery, differenceResponse } from '@/lib/api/comparisons';
import { readDifference } from '@/lib/services/bulk/compare/difference';

export const GET = clusterGet(
  {
    params: ['id'],
    permission: 'read',
    where: 'somewhere',
    query: differenceQuery,
    reply: differenceResponse,
  },
  (cluster, { params, query }) => readDifference(cluster, params.id, query.node),
);
