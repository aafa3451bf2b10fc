import { clusterRoute } from '@/lib/services/http';
import { savedWatchesResponse, seenRequest } from '@/lib/api/saved-watches';
import { watchTargets } from '@/lib/services/health/alerts/watch-messages';
import { markSeen } from '@/lib/services/history/watches/saved-watches';

export const PUT = clusterRoute(
  { permission: 'read', where: 'somewhere', act: 'read', body: seenRequest, reply: savedWatchesResponse },
  (cluster, { body }) => markSeen(cluster, watchTargets, body),
);
