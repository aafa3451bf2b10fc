import { clusterGet } from '@/lib/services/http';
import { identitiesQuery, identitiesResponse } from '@/lib/api/acl-change';
import { readIdentities } from '@/lib/services/tree/edit/acl-identities';

export const GET = clusterGet(
  {
    permission: 'acl',
    where: ({ query }) => ({ at: [query.path] }),
    query: identitiesQuery,
    reply: identitiesResponse,
  },
  async (cluster, { query }) => ({ identities: await readIdentities(cluster, query.path) }),
);
