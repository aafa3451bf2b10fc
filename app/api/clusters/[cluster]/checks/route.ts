import { clusterGet, clusterRoute } from '@/lib/services/http';
import { check, checksResponse, checkView } from '@/lib/api/checks';
import { listChecks, checkScopeOf, saveCheck } from '@/lib/services/health/checks/checks';
import { languageOf } from '@/lib/i18n/request-locale';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', reply: checksResponse },
  (cluster, { request }) => listChecks(cluster, languageOf(request)),
);
export const POST = clusterRoute(
  {
    permission: 'edit',
    where: ({ body }) => checkScopeOf(body),
    act: 'arrange',
    body: check,
    reply: checkView,
  },
  (cluster, { body, request }) => saveCheck(cluster, undefined, body, languageOf(request)),
);
