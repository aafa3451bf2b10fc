import { rawClusterRoute } from '@/lib/services/http';
import { changeStreamQuery } from '@/lib/api/saved-watches';
import { changeStream } from '@/lib/services/history/watches/change-stream';

export const GET = rawClusterRoute(
  { permission: 'read', where: 'somewhere', query: changeStreamQuery, type: 'text/event-stream' },
  changeStream,
);
