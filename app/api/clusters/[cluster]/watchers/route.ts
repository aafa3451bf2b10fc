import { clusterGet } from '@/lib/services/http';
import { watchersQuery, watchersResponse } from '@/lib/api/watches';
import { watchersOf } from '@/lib/services/ensemble/sessions/watches';

export const GET = clusterGet(
  {
    permission: 'clients',
    where: ({ query }) => ({ at: [query.path] }),
    query: watchersQuery,
    reply: watchersResponse,
  },
  (cluster, { query }) => watchersOf(cluster, query.path),
);
