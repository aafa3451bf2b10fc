import { clusterGet } from '@/lib/services/http';
import { changeResponse } from '@/lib/api/changes';
import { readChange } from '@/lib/services/history/changes/undo';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'read', where: 'somewhere', reply: changeResponse },
  (cluster, { params }) => readChange(cluster, Number(params.id)),
);
