import { clusterRoute } from '@/lib/services/http';
import { setAclRequest, setAclResponse } from '@/lib/api/znodes';
import { writeAcl } from '@/lib/services/tree/edit/acl';
import { withUndoOffer } from '@/lib/services/history/changes/undo';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const PUT = clusterRoute(
  {
    right: 'acl',
    where: ({ body }) => ({ at: [body.path] }),
    act: 'change',
    body: setAclRequest,
    reply: setAclResponse,
  },
  (cluster, { body }) => withUndoOffer(cluster, writeAcl(cluster, body)),
);
