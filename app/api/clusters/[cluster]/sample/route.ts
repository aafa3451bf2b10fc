import { clusterRoute } from '@/lib/services/http';
import { sampleResponse } from '@/lib/api/znodes';
import { loadSample, removeSample } from '@/lib/services/tree/edit/sample';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const POST = clusterRoute(
  { right: 'members', where: 'everywhere', act: 'change', reply: sampleResponse },
  (cluster) => loadSample(cluster),
);

export const DELETE = clusterRoute(
  { right: 'members', where: 'everywhere', act: 'change', reply: sampleResponse },
  (cluster) => removeSample(cluster),
);
