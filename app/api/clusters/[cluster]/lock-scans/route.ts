import { clusterRoute } from '@/lib/services/http';
import { scanRequest, scanView } from '@/lib/api/locks';
import { startLockScan } from '@/lib/services/ensemble/locks/lock-scans';

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute(
  {
    permission: 'clients',
    where: ({ body }) => ({ below: [body.path] }),
    act: 'read',
    body: scanRequest,
    reply: scanView,
  },
  (cluster, { body }) => startLockScan(cluster, body.path),
);
