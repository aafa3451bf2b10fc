import { clusterRoute } from '@/lib/services/http';
import { sampleResponse } from '@/lib/api/znodes';
import { loadSample, removeSample } from '@/lib/services/tree/edit/sample';

export const POST = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'change', reply: sampleResponse },
  (cluster) => loadSample(cluster),
);

export const DELETE = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'change', reply: sampleResponse },
  (cluster) => removeSample(cluster),
);
