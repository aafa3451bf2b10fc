import { clusterGet } from '@/lib/services/http';
import { chartsQuery, metricsResponse } from '@/lib/api/metrics';
import { metrics } from '@/lib/services/ensemble/metrics/metrics';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: chartsQuery, reply: metricsResponse, isShared: true },
  (cluster, { query }) => metrics(cluster, query),
);
