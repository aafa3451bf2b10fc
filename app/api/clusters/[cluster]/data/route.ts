import { clusterRoute } from '@/lib/services/http';
import { setDataRequest, setDataResponse } from '@/lib/api/znodes';
import { writeData } from '@/lib/services/tree/edit/data';
import { withUndoOffer } from '@/lib/services/history/changes/undo';

export const PUT = clusterRoute(
  {
    permission: 'edit',
    where: ({ body }) => ({ at: [body.path] }),
    act: 'change',
    body: setDataRequest,
    reply: setDataResponse,
  },
  (cluster, { body }) => withUndoOffer(cluster, writeData(cluster, body)),
);
