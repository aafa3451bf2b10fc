import { clusterGet, clusterRoute } from '@/lib/services/http';
import { jobRunRequest, jobView } from '@/lib/api/jobs';
import { runJob, stopJob } from '@/lib/services/bulk/jobs/jobs';
import { readSettledJob } from '@/lib/services/bulk/jobs/lifecycle/read-jobs';

export const GET = clusterGet(
  { params: ['id'], permission: 'read', where: 'somewhere', reply: jobView },
  (cluster, { params }) => readSettledJob(cluster, params.id),
);

export const POST = clusterRoute(
  {
    params: ['id'],
    permission: 'read',
    where: 'somewhere',
    act: 'change',
    body: jobRunRequest,
    reply: jobView,
  },
  (cluster, { params, body }) => runJob(cluster, params.id, body),
);

export const DELETE = clusterRoute(
  { params: ['id'], permission: 'read', where: 'somewhere', act: 'prepare', reply: jobView },
  (cluster, { params }) => stopJob(cluster, params.id),
);
