import { clusterGet } from '@/lib/services/http';
import { timelineQuery, timelineResponse } from '@/lib/api/timeline';
import { timeline } from '@/lib/services/health/timeline/timeline';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: timelineQuery, reply: timelineResponse },
  (cluster, { query }) => timeline(cluster, query),
);
