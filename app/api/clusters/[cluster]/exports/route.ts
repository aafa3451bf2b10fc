import { clusterRoute } from '@/lib/services/http';
import { exportRequest, exportView } from '@/lib/api/transfer';
import { visibleSubtrees } from '@/lib/services/core/clusters/require-readable';
import { announceExport } from '@/lib/services/bulk/transfer/exports';
import { topmost } from '@/lib/data/subtree/roots';

export const POST = clusterRoute(
  { permission: 'read', where: 'somewhere', act: 'read', body: exportRequest, reply: exportView },
  async (cluster, { body }) => {
    const visible = await visibleSubtrees(cluster, topmost(body.paths));
    return (await announceExport(cluster, visible)).view;
  },
);
