import { clusterRoute } from '@/lib/services/http';
import { sizesRequest, sizesView } from '@/lib/api/sizes';
import { startMeasure } from '@/lib/services/bulk/jobs/subtree-sizes';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

/** Reads only, so a read-only cluster is measured too. */
export const POST = clusterRoute(
  { right: 'read', where: 'somewhere', act: 'read', body: sizesRequest, reply: sizesView },
  (cluster, { body }) => startMeasure(cluster, body.path),
);
