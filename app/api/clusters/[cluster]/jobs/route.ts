import { clusterGet, clusterRoute } from '@/lib/services/http';
import { jobRequest, jobsQuery, jobsResponse, jobView } from '@/lib/api/jobs';
import { planJob } from '@/lib/services/bulk/jobs/jobs';
import { listJobs } from '@/lib/services/bulk/jobs/lifecycle/read-jobs';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: jobsQuery, reply: jobsResponse },
  (cluster, { query }) => listJobs(cluster, query),
);

export const POST = clusterRoute(
  { permission: 'read', where: 'somewhere', act: 'prepare', body: jobRequest, reply: jobView },
  (cluster, { body }) => planJob(cluster, body),
);
