import { clusterGet, clusterRoute } from '@/lib/services/http';
import { exportView } from '@/lib/api/transfer';
import { findExport } from '@/lib/services/bulk/transfer/exports';

export const GET = clusterGet(
  { params: ['id'], permission: 'read', where: 'somewhere', reply: exportView },
  (cluster, { params }) => findExport(cluster, params.id).view,
);

export const DELETE = clusterRoute(
  { params: ['id'], permission: 'read', where: 'somewhere', act: 'read', reply: exportView },
  (cluster, { params }) => {
    const run = findExport(cluster, params.id);
    run.stop();
    return run.view;
  },
);
