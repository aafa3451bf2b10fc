import { clusterGet, clusterRoute } from '@/lib/services/http';
import { livingResponse } from '@/lib/api/living';
import { sampleResponse } from '@/lib/api/znodes';
import { livingStatus, removeLiving, startLiving } from '@/lib/services/entry/sample/living';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet({ right: 'members', where: 'everywhere', reply: livingResponse }, (cluster) =>
  livingStatus(cluster),
);

export const POST = clusterRoute(
  { right: 'members', where: 'everywhere', act: 'change', reply: livingResponse },
  (cluster) => startLiving(cluster),
);

export const DELETE = clusterRoute(
  { right: 'members', where: 'everywhere', act: 'change', reply: sampleResponse },
  (cluster) => removeLiving(cluster),
);
