import { clusterGet } from '@/lib/services/http';
import { childrenQuery, childrenResponse } from '@/lib/api/znodes';
import { readChildren } from '@/lib/services/tree/browse/children';
import { childrenAt } from '@/lib/services/history/changes/past';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: childrenQuery, reply: childrenResponse },
  (cluster, { query: { at, ...options } }) =>
    at === undefined ? readChildren(cluster, options) : childrenAt(cluster, options, at),
);
