import { clusterGet, clusterRoute } from '@/lib/services/http';
import { watchesQuery, watchListResponse } from '@/lib/api/watches';
import { lastWatches, readWatches } from '@/lib/services/ensemble/sessions/watches';

export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'clients', where: 'somewhere', query: watchesQuery, reply: watchListResponse },
  (cluster, { query }) => lastWatches(cluster, query.q),
);

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute(
  { right: 'clients', where: 'somewhere', act: 'read', query: watchesQuery, reply: watchListResponse },
  (cluster, { query }) => readWatches(cluster, query.q),
);
