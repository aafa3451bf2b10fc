import { clusterRoute } from '@/lib/services/http';
import { jobEffects, jobEffectsQuery } from '@/lib/api/job-effects';
import { readEffects } from '@/lib/services/bulk/jobs/review/effects';

/** Changes nothing. It queries the members for watches and sessions, so it runs only on request. */
export const POST = clusterRoute(
  {
    params: ['id'],
    permission: 'clients',
    where: 'somewhere',
    act: 'read',
    query: jobEffectsQuery,
    reply: jobEffects,
  },
  (cluster, { params, query }) => readEffects(cluster, params.id, query.ifCheap === 'true'),
);
