import { clusterGet } from '@/lib/services/http';
import { missingParentsQuery, missingParentsResponse } from '@/lib/api/znodes';
import { readMissingParents } from '@/lib/services/tree/edit/create-parents';

export const GET = clusterGet(
  {
    permission: 'edit',
    where: ({ query }) => ({ at: [query.path] }),
    query: missingParentsQuery,
    reply: missingParentsResponse,
  },
  (cluster, { query }) => readMissingParents(cluster, query.path),
);
