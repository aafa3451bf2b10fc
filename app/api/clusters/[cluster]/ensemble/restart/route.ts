import { clusterGet } from '@/lib/services/http';
import { restartQuery, restartResponse } from '@/lib/api/members';
import { restartOrder } from '@/lib/services/ensemble/members-view/members';

export const GET = clusterGet(
  { permission: 'members', where: 'everywhere', query: restartQuery, reply: restartResponse },
  (cluster, { query }) => restartOrder(cluster, query.since ?? null),
);
