import { rawClusterRoute } from '@/lib/services/http';
import { eventsQuery } from '@/lib/api/live';
import { eventStream } from '@/lib/services/tree/live/sse';

export const GET = rawClusterRoute(
  { permission: 'read', where: 'somewhere', query: eventsQuery },
  (cluster, request) => {
    const query = new URL(request.url).searchParams;
    const lastEventId = request.headers.get('last-event-id') ?? query.get('lastEventId');
    return eventStream(cluster, request, lastEventId);
  },
);
