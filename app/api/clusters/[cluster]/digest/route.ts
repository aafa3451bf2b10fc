import { clusterRoute } from '@/lib/services/http';
import { digestRequest, digestResponse } from '@/lib/api/znodes';
import { digestId } from '@/lib/services/core/acls/digest';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

/** A computation: nothing reaches the cluster, so a read-only one offers it too. */
export const POST = clusterRoute(
  { right: 'acl', where: 'somewhere', act: 'read', body: digestRequest, reply: digestResponse },
  (_cluster, { body }) => ({
    id: digestId(body.user, body.password),
  }),
);
