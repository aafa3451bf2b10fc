import { clusterRoute } from '@/lib/services/http';
import { searchRequest, searchView } from '@/lib/api/searches';
import { startSearch } from '@/lib/services/tree/search/searches';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute(
  { right: 'read', where: 'somewhere', act: 'read', body: searchRequest, reply: searchView },
  (cluster, { body }) => startSearch(cluster, body.path, body),
);
