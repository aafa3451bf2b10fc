import { clusterGet, clusterRoute } from '@/lib/services/http';
import { scanView } from '@/lib/api/locks';
import { cancelLockScan, readLockScan } from '@/lib/services/ensemble/locks/lock-scans';

export const GET = clusterGet(
  { params: ['id'], permission: 'clients', where: 'somewhere', reply: scanView },
  (cluster, { params }) => readLockScan(cluster, params.id),
);

export const DELETE = clusterRoute(
  { params: ['id'], permission: 'clients', where: 'somewhere', act: 'read', reply: scanView },
  (cluster, { params }) => cancelLockScan(cluster, params.id),
);
