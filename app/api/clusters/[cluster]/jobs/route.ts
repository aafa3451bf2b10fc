import { clusterGet, clusterRoute } from '@/lib/services/http';
import { jobRequest, jobsResponse, jobView } from '@/lib/api/jobs';
import { planJob } from '@/lib/services/bulk/jobs/jobs';
import { listJobs } from '@/lib/services/bulk/jobs/read-jobs';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet({ right: 'read', where: 'somewhere', reply: jobsResponse }, (cluster) =>
  listJobs(cluster),
);

export const POST = clusterRoute(
  { right: 'read', where: 'somewhere', act: 'prepare', body: jobRequest, reply: jobView },
  (cluster, { body }) => planJob(cluster, body),
);
