import { clusterRoute } from '@/lib/services/http';
import { setAclRequest, setAclResponse } from '@/lib/api/znodes';
import { writeAcl } from '@/lib/services/tree/edit/acl';
import { withUndoOffer } from '@/lib/services/history/changes/undo';

export const PUT = clusterRoute(
  {
    permission: 'acl',
    where: ({ body }) => ({ at: [body.path] }),
    act: 'change',
    body: setAclRequest,
    reply: setAclResponse,
  },
  (cluster, { body }) => withUndoOffer(cluster, writeAcl(cluster, body)),
);
