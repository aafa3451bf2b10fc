import { clusterRoute } from '@/lib/services/http';
import { undoResponse } from '@/lib/api/changes';
import { undoChange } from '@/lib/services/history/changes/undo';

export const POST = clusterRoute(
  { params: ['id'], permission: 'read', where: 'somewhere', act: 'change', reply: undoResponse },
  (cluster, { params }) => undoChange(cluster, Number(params.id)),
);
