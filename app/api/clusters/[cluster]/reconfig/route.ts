import { clusterGet, clusterRoute } from '@/lib/services/http';
import { reconfigDone, reconfigRequest, reconfigResponse } from '@/lib/api/reconfig';
import { readReconfig, writeReconfig } from '@/lib/services/ensemble/members/reconfig';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet({ right: 'members', where: 'everywhere', reply: reconfigResponse }, (cluster) =>
  readReconfig(cluster),
);

export const POST = clusterRoute(
  { right: 'members', where: 'everywhere', act: 'change', body: reconfigRequest, reply: reconfigDone },
  (cluster, { body }) => writeReconfig(cluster, body),
);
