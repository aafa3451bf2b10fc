import { clusterGet, clusterRoute } from '@/lib/services/http';
import { aclScanView } from '@/lib/api/acl-scans';
import { aclScans } from '@/lib/services/bulk/acls/acl-scans';

export const GET = clusterGet(
  { params: ['id'], permission: 'read', where: 'somewhere', reply: aclScanView },
  (cluster, { params }) => aclScans.find(cluster, params.id).view,
);

export const DELETE = clusterRoute(
  { params: ['id'], permission: 'read', where: 'somewhere', act: 'read', reply: aclScanView },
  (cluster, { params }) => aclScans.stop(cluster, params.id).view,
);
