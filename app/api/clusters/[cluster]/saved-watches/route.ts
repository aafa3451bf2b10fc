import { clusterGet, clusterRoute } from '@/lib/services/http';
import { savedWatchesRequest, savedWatchesResponse, savedWatchQuery } from '@/lib/api/saved-watches';
import { watchTargets } from '@/lib/services/health/alerts/watch-messages';
import { listWatches, removeWatch, saveWatches } from '@/lib/services/history/watches/saved-watches';

// A user's own watches change nothing for others, so they count as reading.
const needs = { permission: 'read', where: 'somewhere', act: 'read', reply: savedWatchesResponse } as const;

export const GET = clusterGet(needs, (cluster) => listWatches(cluster, watchTargets));

export const PUT = clusterRoute({ ...needs, body: savedWatchesRequest }, (cluster, { body }) =>
  saveWatches(cluster, watchTargets, body),
);

export const DELETE = clusterRoute({ ...needs, query: savedWatchQuery }, (cluster, { query }) =>
  removeWatch(cluster, watchTargets, query.path),
);
