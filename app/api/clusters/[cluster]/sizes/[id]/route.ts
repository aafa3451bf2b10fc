import { clusterGet, clusterRoute } from '@/lib/services/http';
import { sizesView } from '@/lib/api/sizes';
import { readMeasure, stopMeasure } from '@/lib/services/bulk/jobs/subtree-sizes';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'read', where: 'somewhere', reply: sizesView },
  (cluster, { params }) => readMeasure(cluster, params.id ?? ''),
);

export const DELETE = clusterRoute(
  { right: 'read', where: 'somewhere', act: 'read', reply: sizesView },
  (cluster, { params }) => stopMeasure(cluster, params.id ?? ''),
);
