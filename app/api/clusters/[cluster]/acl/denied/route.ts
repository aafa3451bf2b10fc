import { clusterGet } from '@/lib/services/http';
import { deniedQuery, deniedResponse } from '@/lib/api/acl-change';
import { readDenied } from '@/lib/services/tree/edit/denied-permissions';

export const GET = clusterGet(
  {
    permission: 'read',
    where: ({ query }) => ({ at: [query.path] }),
    query: deniedQuery,
    reply: deniedResponse,
  },
  async (cluster, { query }) => ({ denied: await readDenied(cluster, query.path) }),
);
