import { clusterRoute } from '@/lib/services/http';
import { searchRequest, searchView } from '@/lib/api/searches';
import { startSearch } from '@/lib/services/tree/search/searches';

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute(
  { permission: 'read', where: 'somewhere', act: 'read', body: searchRequest, reply: searchView },
  (cluster, { body }) => startSearch(cluster, body.path, body),
);
