import { clusterRoute } from '@/lib/services/http';
import { digestRequest, digestResponse } from '@/lib/api/znodes';
import { digestId } from '@/lib/services/core/acls/digest';

/** Only computes a hash and sends nothing to the cluster, so read-only clusters allow it. */
export const POST = clusterRoute(
  { permission: 'acl', where: 'somewhere', act: 'read', body: digestRequest, reply: digestResponse },
  (_cluster, { body }) => ({
    id: digestId(body.user, body.password),
  }),
);
