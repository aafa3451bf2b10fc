import { clusterRoute } from '@/lib/services/http';
import { sizesRequest, sizesView } from '@/lib/api/sizes';
import { startMeasurement } from '@/lib/services/bulk/usage/measurements';
import { sizesResponse } from '@/lib/services/bulk/usage/sizes';

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute(
  { permission: 'read', where: 'somewhere', act: 'read', body: sizesRequest, reply: sizesView },
  async (cluster, { body, request }) => sizesResponse(request, await startMeasurement(cluster, body)),
);
