import { clusterGet, clusterRoute } from '@/lib/services/http';
import { quotaQuery, quotaResponse, setQuotaRequest, setQuotaResponse } from '@/lib/api/quotas';
import { readQuota, writeQuota } from '@/lib/services/tree/quota/quota';
import { withUndoOffer } from '@/lib/services/history/changes/undo';

export const GET = clusterGet(
  {
    permission: 'read',
    where: ({ query }) => ({ below: [query.path] }),
    query: quotaQuery,
    reply: quotaResponse,
  },
  (cluster, { query }) => readQuota(cluster, query.path),
);

export const PUT = clusterRoute(
  {
    permission: 'edit',
    where: ({ body }) => ({ below: [body.path] }),
    act: 'change',
    body: setQuotaRequest,
    reply: setQuotaResponse,
  },
  (cluster, { body }) => withUndoOffer(cluster, writeQuota(cluster, body)),
);
