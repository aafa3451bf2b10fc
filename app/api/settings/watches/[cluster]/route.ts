import { settingsRoute } from '@/lib/services/http';
import { allWatchesResponse, endWatchQuery } from '@/lib/api/all-watches';
import { findCluster } from '@/lib/services/core/clusters/find';
import { endWatch, listAllWatches } from '@/lib/services/history/watches/all-watches';

export const GET = settingsRoute({ params: ['cluster'], reply: allWatchesResponse }, ({ params }) =>
  listAllWatches(findCluster(params.cluster)),
);

export const DELETE = settingsRoute(
  { params: ['cluster'], act: 'watchEnd', query: endWatchQuery, reply: allWatchesResponse },
  ({ params, query }) => endWatch(findCluster(params.cluster), query.owner, query.path),
);
