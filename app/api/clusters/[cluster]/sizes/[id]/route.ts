import { clusterGet, clusterRoute } from '@/lib/services/http';
import { sizesView } from '@/lib/api/sizes';
import { measurements } from '@/lib/services/bulk/usage/measurements';
import { sizesResponse } from '@/lib/services/bulk/usage/sizes';

export const GET = clusterGet(
  { params: ['id'], permission: 'read', where: 'somewhere', reply: sizesView },
  (cluster, { params, request }) => sizesResponse(request, measurements.find(cluster, params.id)),
);

export const DELETE = clusterRoute(
  { params: ['id'], permission: 'read', where: 'somewhere', act: 'read', reply: sizesView },
  (cluster, { params, request }) => sizesResponse(request, measurements.stop(cluster, params.id)),
);
