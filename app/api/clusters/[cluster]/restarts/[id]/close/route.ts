import { clusterRoute } from '@/lib/services/http';
import { restartView } from '@/lib/api/restarts';
import { languageOf } from '@/lib/i18n/request-locale';
import { closeRestart } from '@/lib/services/ensemble/restarts/restarts';
import { viewOfRestart } from '@/lib/services/ensemble/restarts/views';

export const POST = clusterRoute(
  { params: ['id'], permission: 'members', where: 'everywhere', act: 'arrange', reply: restartView },
  async (cluster, { params, request }) =>
    viewOfRestart(await closeRestart(cluster, params.id), languageOf(request)),
);
