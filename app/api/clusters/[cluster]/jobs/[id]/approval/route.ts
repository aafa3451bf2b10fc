import { clusterRoute } from '@/lib/services/http';
import { approvalRequest, jobView } from '@/lib/api/jobs';
import { decideJob } from '@/lib/services/bulk/jobs/jobs';

/** Needs no reason: the requester has already given one for the change. */
export const POST = clusterRoute(
  {
    params: ['id'],
    permission: 'approve',
    where: 'somewhere',
    act: 'prepare',
    body: approvalRequest,
    reply: jobView,
  },
  (cluster, { params, body }) => decideJob(cluster, params.id, body),
);
