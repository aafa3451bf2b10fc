import { clusterGet } from '@/lib/services/http';
import { metricChangesResponse } from '@/lib/api/metric-changes';
import { metricsQuery } from '@/lib/api/metrics';
import { metricChanges } from '@/lib/services/health/what-changed/metric-changes';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: metricsQuery, reply: metricChangesResponse },
  (cluster, { query }) => metricChanges(cluster, query),
);
