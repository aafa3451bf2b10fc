import { clusterGet } from '@/lib/services/http';
import { jobItemsQuery, jobItemsResponse } from '@/lib/api/jobs';
import { listItems } from '@/lib/services/bulk/jobs/lifecycle/read-jobs';

export const GET = clusterGet(
  { params: ['id'], permission: 'read', where: 'somewhere', query: jobItemsQuery, reply: jobItemsResponse },
  (cluster, { params, query }) => listItems(cluster, params.id, query),
);
