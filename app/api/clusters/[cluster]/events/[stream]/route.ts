import { clusterRoute } from '@/lib/services/http';
import { watchesRequest, watchesResponse } from '@/lib/api/live';
import { liveHub } from '@/lib/services/tree/live/feeds';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

/** Changes nothing in the cluster, so read-only clusters allow it. */
export const PUT = clusterRoute(
  { right: 'read', where: 'somewhere', act: 'read', body: watchesRequest, reply: watchesResponse },
  (cluster, { body, params }) => liveHub(cluster).setWatches(params.stream ?? '', body.watches),
);
