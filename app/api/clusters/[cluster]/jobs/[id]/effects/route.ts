import { clusterRoute } from '@/lib/services/http';
import { jobEffects } from '@/lib/api/jobs';
import { readEffects } from '@/lib/services/bulk/jobs/effects';

/** Changes nothing. It queries the members for watches and sessions, so it runs only on request. */
export const POST = clusterRoute(
  { permission: 'clients', where: 'somewhere', act: 'read', reply: jobEffects },
  (cluster, { params }) => readEffects(cluster, params.id ?? ''),
);
