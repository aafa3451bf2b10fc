import { clusterRoute } from '@/lib/services/http';
import { advice, adviceRequest } from '@/lib/api/advice';
import { languageOf } from '@/lib/i18n/request-locale';
import { adviseOnWrites } from '@/lib/services/entry/advice/advice';

export const POST = clusterRoute(
  {
    permission: 'read',
    where: ({ body }) => ({ at: body.writes.map(({ path }) => path) }),
    act: 'read',
    body: adviceRequest,
    reply: advice,
  },
  (cluster, { body, request }) => adviseOnWrites(cluster, body.writes, languageOf(request), request.signal),
);
