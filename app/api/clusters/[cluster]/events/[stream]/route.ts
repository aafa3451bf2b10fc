import { clusterRoute } from '@/lib/services/http';
import { watchesRequest, watchesResponse } from '@/lib/api/live';
import { liveHub } from '@/lib/services/tree/live/feeds';

/** Changes nothing in the cluster, so read-only clusters allow it. */
export const PUT = clusterRoute(
  {
    params: ['stream'],
    permission: 'read',
    where: 'somewhere',
    act: 'read',
    body: watchesRequest,
    reply: watchesResponse,
  },
  (cluster, { body, params }) => liveHub(cluster).setWatches(params.stream, body.watches),
);
