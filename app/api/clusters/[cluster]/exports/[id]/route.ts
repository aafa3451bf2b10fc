import { clusterGet, clusterRoute } from '@/lib/services/http';
import { exportView } from '@/lib/api/transfer';
import { findExport } from '@/lib/services/bulk/transfer/exports';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'read', where: 'somewhere', reply: exportView },
  (cluster, { params }) => findExport(cluster, params.id ?? '').view,
);

export const DELETE = clusterRoute(
  { right: 'read', where: 'somewhere', act: 'read', reply: exportView },
  (cluster, { params }) => {
    const run = findExport(cluster, params.id ?? '');
    run.stop();
    return run.view;
  },
);
