import { clusterGet, clusterRoute } from '@/lib/services/http';
import { watchesQuery, watchListResponse } from '@/lib/api/watches';
import { languageOf } from '@/lib/i18n/request-locale';
import { lastWatches, readWatches } from '@/lib/services/ensemble/sessions/watches';
import { searchableNames } from '@/lib/services/health/clients/names';

export const GET = clusterGet(
  { permission: 'clients', where: 'somewhere', query: watchesQuery, reply: watchListResponse },
  (cluster, { query, request }) =>
    lastWatches(cluster, query.q, searchableNames(cluster, languageOf(request))),
);

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute(
  { permission: 'clients', where: 'somewhere', act: 'read', query: watchesQuery, reply: watchListResponse },
  (cluster, { query, request }) =>
    readWatches(cluster, query.q, searchableNames(cluster, languageOf(request))),
);
