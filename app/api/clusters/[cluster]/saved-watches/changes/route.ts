import { clusterGet } from '@/lib/services/http';
import { watchedChangesQuery, watchedChangesResponse } from '@/lib/api/saved-watches';
import { listWatchedChanges } from '@/lib/services/history/watches/watched-changes';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: watchedChangesQuery, reply: watchedChangesResponse },
  (cluster, { query }) => listWatchedChanges(cluster, query),
);
