import { clusterRoute } from '@/lib/services/http';
import { check, checkResult } from '@/lib/api/checks';
import { checkScopeOf, previewCheck } from '@/lib/services/health/checks/checks';
import { languageOf } from '@/lib/i18n/request-locale';

export const POST = clusterRoute(
  {
    permission: 'read',
    where: ({ body }) => checkScopeOf(body),
    act: 'read',
    body: check,
    reply: checkResult,
  },
  (cluster, { body, request }) => previewCheck(cluster, body, languageOf(request)),
);
