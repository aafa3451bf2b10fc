import { clusterGet } from '@/lib/services/http';
import { differencesQuery, differencesResponse } from '@/lib/api/comparisons';
import { listDifferences } from '@/lib/services/bulk/compare/difference';

export const GET = clusterGet(
  {
    params: ['id'],
    permission: 'read',
    where: 'somewhere',
    query: differencesQuery,
    reply: differencesResponse,
  },
  (cluster, { params, query }) => listDifferences(cluster, params.id, query),
);
