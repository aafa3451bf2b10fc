import { clusterRoute } from '@/lib/services/http';
import { jobEffects } from '@/lib/api/jobs';
import { readEffects } from '@/lib/services/bulk/jobs/effects';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

/** Changes nothing. It queries the members for watches and sessions, so it runs only on request. */
export const POST = clusterRoute(
  { right: 'clients', where: 'somewhere', act: 'read', reply: jobEffects },
  (cluster, { params }) => readEffects(cluster, params.id ?? ''),
);
