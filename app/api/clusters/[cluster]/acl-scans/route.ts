import { clusterRoute } from '@/lib/services/http';
import { aclScanRequest, aclScanView } from '@/lib/api/acl-scans';
import { startAclScan } from '@/lib/services/bulk/acls/acl-scans';

/** Changes nothing, so read-only clusters allow it. */
export const POST = clusterRoute(
  { permission: 'read', where: 'somewhere', act: 'read', body: aclScanRequest, reply: aclScanView },
  (cluster, { body }) => startAclScan(cluster, body),
);
