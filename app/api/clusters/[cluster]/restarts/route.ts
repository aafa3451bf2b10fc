import { clusterGet, clusterRoute } from '@/lib/services/http';
import { restartOptions, restartsResponse, restartStarted } from '@/lib/api/restarts';
import { languageOf } from '@/lib/i18n/request-locale';
import { startRestart } from '@/lib/services/ensemble/restarts/restarts';
import { clusterRestarts } from '@/lib/services/ensemble/restarts/runs';
import { viewOfRestart } from '@/lib/services/ensemble/restarts/views';

export const GET = clusterGet(
  { permission: 'members', where: 'everywhere', reply: restartsResponse },
  (cluster, { request }) => ({
    restarts: clusterRestarts(cluster).plans.map((plan) => viewOfRestart(plan, languageOf(request))),
  }),
);
export const POST = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'change', body: restartOptions, reply: restartStarted },
  (cluster, { body }) => startRestart(cluster, body),
);
