import { settingsRoute } from '@/lib/services/http';
import { allWatchesResponse, endWatchQuery } from '@/lib/api/all-watches';
import { findCluster } from '@/lib/services/core/clusters/find';
import { endWatch, listAllWatches } from '@/lib/services/history/watches/all-watches';

export const GET = settingsRoute({ params: ['id'], reply: allWatchesResponse }, ({ params }) =>
  listAllWatches(findCluster(params.id)),
);

export const DELETE = settingsRoute(
  { params: ['id'], act: 'watchEnd', query: endWatchQuery, reply: allWatchesResponse },
  ({ params, query }) => endWatch(findCluster(params.id), query.owner, query.path),
);
