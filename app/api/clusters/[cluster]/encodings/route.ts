import { clusterGet, clusterRoute } from '@/lib/services/http';
import { declareEncoding, encodingsResponse } from '@/lib/api/encodings';
import { declare, listDeclarations } from '@/lib/services/core/clusters/encodings';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', reply: encodingsResponse },
  (cluster) => listDeclarations(cluster),
);

export const PUT = clusterRoute(
  {
    permission: 'edit',
    where: ({ body }) => ({ below: [body.path] }),
    act: 'arrange',
    body: declareEncoding,
    reply: encodingsResponse,
  },
  (cluster, { body }) => declare(cluster, body),
);
