import { clusterRoute } from '@/lib/services/http';
import { alertTestResponse } from '@/lib/api/alerts';
import { sendTestAlert } from '@/lib/services/health/alerts/target-views';

/** Changes nothing in the cluster, so read-only clusters allow it. */
export const POST = clusterRoute(
  { params: ['id'], permission: 'members', where: 'everywhere', act: 'arrange', reply: alertTestResponse },
  (cluster, { params }) => sendTestAlert(cluster, params.id),
);
