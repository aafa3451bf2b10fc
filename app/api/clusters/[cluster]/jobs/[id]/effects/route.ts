import { clusterRoute } from '@/lib/services/http';
import { jobEffects } from '@/lib/api/jobs';
import { readEffects } from '@/lib/services/bulk/jobs/effects';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

/** Reads watches and sessions from the members, which is why it is asked for; it changes nothing. */
export const POST = clusterRoute(
  { right: 'clients', where: 'somewhere', act: 'read', reply: jobEffects },
  (cluster, { params }) => readEffects(cluster, params.id ?? ''),
);
