import { clusterGet, clusterRoute } from '@/lib/services/http';
import { guideResponse, playRequest } from '@/lib/api/guide';
import { cueScene, endScene, guide, play } from '@/lib/services/entry/guide/guide';

export const GET = clusterGet(
  { permission: 'members', where: 'everywhere', reply: guideResponse },
  (cluster) => guide(cluster),
);

export const POST = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'change', body: playRequest, reply: guideResponse },
  (cluster, { body }) => play(cluster, body.scene),
);

export const PUT = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'change', reply: guideResponse },
  (cluster) => cueScene(cluster),
);

export const DELETE = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'change', reply: guideResponse },
  (cluster) => endScene(cluster),
);
