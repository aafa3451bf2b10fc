import { clusterGet, clusterRoute } from '@/lib/services/http';
import { recorderRequest, recorderView } from '@/lib/api/recorder';
import { setRecorder } from '@/lib/services/history/recorder/control';
import { visibleRecorder } from '@/lib/services/history/recorder/visible-recorder';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', reply: recorderView },
  visibleRecorder,
);

export const PUT = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'arrange', body: recorderRequest, reply: recorderView },
  (cluster, { body }) => setRecorder(cluster, body),
);
