import { clusterGet, clusterRoute } from '@/lib/services/http';
import { jobRunRequest, jobView } from '@/lib/api/jobs';
import { runJob, stopJob } from '@/lib/services/bulk/jobs/jobs';
import { readJob } from '@/lib/services/bulk/jobs/read-jobs';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet({ right: 'read', where: 'somewhere', reply: jobView }, (cluster, { params }) =>
  readJob(cluster, params.id ?? ''),
);

export const POST = clusterRoute(
  { right: 'read', where: 'somewhere', act: 'change', body: jobRunRequest, reply: jobView },
  (cluster, { params, body }) => runJob(cluster, params.id ?? '', body),
);

export const DELETE = clusterRoute(
  { right: 'read', where: 'somewhere', act: 'prepare', reply: jobView },
  (cluster, { params }) => stopJob(cluster, params.id ?? ''),
);
