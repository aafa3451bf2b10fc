import { clusterRoute } from '@/lib/services/http';
import { lockoutRequest, lockoutResponse } from '@/lib/api/acl-change';
import { readLockout } from '@/lib/services/tree/edit/acl';

export const POST = clusterRoute(
  {
    permission: 'acl',
    where: ({ body }) => ({ at: [body.path] }),
    act: 'read',
    body: lockoutRequest,
    reply: lockoutResponse,
  },
  async (cluster, { body }) => ({ lockout: await readLockout(cluster, body) }),
);
