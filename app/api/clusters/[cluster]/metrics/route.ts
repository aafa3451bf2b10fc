import { clusterGet } from '@/lib/services/http';
import { metricsQuery, metricsResponse } from '@/lib/api/metrics';
import { metrics } from '@/lib/services/ensemble/metrics/metrics';

export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'read', where: 'somewhere', query: metricsQuery, reply: metricsResponse, isShared: true },
  (cluster, { query }) => metrics(cluster, query),
);
