import { clusterGet } from '@/lib/services/http';
import { jobItemResponse } from '@/lib/api/jobs';
import { readItem } from '@/lib/services/bulk/jobs/review/item-detail';

export const GET = clusterGet(
  { params: ['id', 'seq'], permission: 'read', where: 'somewhere', reply: jobItemResponse },
  (cluster, { params }) => readItem(cluster, params.id, Number(params.seq)),
);
