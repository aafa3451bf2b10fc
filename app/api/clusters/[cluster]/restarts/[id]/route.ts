import { clusterGet, clusterRoute } from '@/lib/services/http';
import { restartOptions, restartView } from '@/lib/api/restarts';
import { languageOf } from '@/lib/i18n/request-locale';
import { continueRestart, findRestart, stopRestart } from '@/lib/services/ensemble/restarts/restarts';
import { viewOfRestart } from '@/lib/services/ensemble/restarts/views';

const common = { params: ['id'], permission: 'members', where: 'everywhere', reply: restartView } as const;

export const GET = clusterGet(common, (cluster, { params, request }) =>
  viewOfRestart(findRestart(cluster, params.id), languageOf(request)),
);
export const POST = clusterRoute(
  { ...common, act: 'change', body: restartOptions },
  async (cluster, { params, body, request }) =>
    viewOfRestart(await continueRestart(cluster, params.id, body), languageOf(request)),
);
export const DELETE = clusterRoute({ ...common, act: 'prepare' }, (cluster, { params, request }) =>
  viewOfRestart(stopRestart(cluster, params.id), languageOf(request)),
);
