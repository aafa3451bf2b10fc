import { rawClusterRoute } from '@/lib/services/http';
import { eventStream } from '@/lib/services/tree/live/sse';

export const GET = rawClusterRoute({ permission: 'read', where: 'somewhere' }, (cluster, request) => {
  const query = new URL(request.url).searchParams;
  const lastEventId = request.headers.get('last-event-id') ?? query.get('lastEventId');
  return eventStream(cluster, request, lastEventId);
});
