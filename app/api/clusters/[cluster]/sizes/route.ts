import { clusterRoute } from '@/lib/services/http';
import { sizesRequest, sizesView } from '@/lib/api/sizes';
import { startMeasure } from '@/lib/services/bulk/jobs/subtree-sizes';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute(
  { right: 'read', where: 'somewhere', act: 'read', body: sizesRequest, reply: sizesView },
  (cluster, { body }) => startMeasure(cluster, body.path),
);
