import { clusterGet } from '@/lib/services/http';
import { changesQuery, changesResponse } from '@/lib/api/changes';
import { listAllChanges } from '@/lib/services/history/changes/all-changes';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: changesQuery, reply: changesResponse },
  (cluster, { query }) => listAllChanges(cluster, query),
);
