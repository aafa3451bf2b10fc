import { clusterGet, clusterRoute } from '@/lib/services/http';
import { recorderRequest, recorderView } from '@/lib/api/recorder';
import { visibleRecorder, setRecorder } from '@/lib/services/history/recorder/recorder';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet({ right: 'read', where: 'somewhere', reply: recorderView }, visibleRecorder);

export const PUT = clusterRoute(
  { right: 'members', where: 'everywhere', act: 'arrange', body: recorderRequest, reply: recorderView },
  (cluster, { body }) => setRecorder(cluster, body),
);
