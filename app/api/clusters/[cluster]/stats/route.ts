import { clusterRoute } from '@/lib/services/http';
import { statsRequest, statsResponse } from '@/lib/api/znodes';
import { readStats } from '@/lib/services/tree/browse/stats';
import { statsAt } from '@/lib/services/history/changes/past';

/** Only reads. It uses POST because the list of names is too long for a URL. */
export const POST = clusterRoute(
  { permission: 'read', where: 'somewhere', act: 'read', body: statsRequest, reply: statsResponse },
  (cluster, { body: { path, names, at } }) =>
    at === undefined ? readStats(cluster, path, names) : statsAt(cluster, path, names, at),
);
