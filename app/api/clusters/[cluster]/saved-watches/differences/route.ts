import { clusterGet } from '@/lib/services/http';
import { differencesQuery, differencesResponse } from '@/lib/api/watch-differences';
import { listDifferences } from '@/lib/services/history/watches/net/differences';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: differencesQuery, reply: differencesResponse },
  (cluster, { query }) => listDifferences(cluster, query),
);
