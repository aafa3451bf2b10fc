import { clusterGet } from '@/lib/services/http';
import { watchedChangesQuery, watchedChangesResponse } from '@/lib/api/saved-watches';
import { notePage } from '@/lib/services/history/watches/sent-writes';
import { listWatchedChanges } from '@/lib/services/history/watches/watched-changes';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: watchedChangesQuery, reply: watchedChangesResponse },
  async (cluster, { query }) => notePage(cluster, await listWatchedChanges(cluster, query)),
);
