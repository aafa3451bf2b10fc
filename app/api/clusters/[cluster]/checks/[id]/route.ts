import { clusterRoute } from '@/lib/services/http';
import { check, checkView } from '@/lib/api/checks';
import { checkScopeOf, removeCheck, saveCheck } from '@/lib/services/health/checks/checks';
import { languageOf } from '@/lib/i18n/request-locale';

export const PUT = clusterRoute(
  {
    params: ['id'],
    permission: 'edit',
    where: ({ body }) => checkScopeOf(body),
    act: 'arrange',
    body: check,
    reply: checkView,
  },
  (cluster, { body, params, request }) => saveCheck(cluster, params.id, body, languageOf(request)),
);
export const DELETE = clusterRoute(
  { params: ['id'], permission: 'edit', where: 'somewhere', act: 'arrange', reply: checkView },
  (cluster, { params, request }) => removeCheck(cluster, params.id, languageOf(request)),
);
