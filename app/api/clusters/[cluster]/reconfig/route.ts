import { clusterGet, clusterRoute } from '@/lib/services/http';
import { reconfigDone, reconfigRequest, reconfigResponse } from '@/lib/api/reconfig';
import { readReconfig, writeReconfig } from '@/lib/services/ensemble/members/reconfig';

export const GET = clusterGet(
  { permission: 'members', where: 'everywhere', reply: reconfigResponse },
  (cluster) => readReconfig(cluster),
);

export const POST = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'change', body: reconfigRequest, reply: reconfigDone },
  (cluster, { body }) => writeReconfig(cluster, body),
);
