import { clusterGet, clusterRoute } from '@/lib/services/http';
import { searchView } from '@/lib/api/searches';
import { readSearch, stopSearch } from '@/lib/services/tree/search/searches';

export const GET = clusterGet(
  { params: ['id'], permission: 'read', where: 'somewhere', reply: searchView },
  (cluster, { params }) => readSearch(cluster, params.id),
);

export const DELETE = clusterRoute(
  { params: ['id'], permission: 'read', where: 'somewhere', act: 'read', reply: searchView },
  (cluster, { params }) => stopSearch(cluster, params.id),
);
