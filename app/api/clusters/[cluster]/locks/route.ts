import { clusterGet } from '@/lib/services/http';
import { locksQuery, locksResponse } from '@/lib/api/locks';
import { readLocks } from '@/lib/services/ensemble/locks/locks';

export const GET = clusterGet(
  {
    permission: 'clients',
    where: ({ query }) => ({ below: [query.path] }),
    query: locksQuery,
    reply: locksResponse,
  },
  (cluster, { query }) => readLocks(cluster, query.path),
);
