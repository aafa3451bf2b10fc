import { clusterGet } from '@/lib/services/http';
import { loadResponse } from '@/lib/api/load';
import { metricsQuery } from '@/lib/api/metrics';
import { readLoad } from '@/lib/services/health/load/load';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: metricsQuery, reply: loadResponse },
  (cluster, { query }) => readLoad(cluster, query),
);
