import { clusterGet, clusterRoute } from '@/lib/services/http';
import { check, checksResponse, checkView } from '@/lib/api/checks';
import { listChecks, checkScopeOf, saveCheck } from '@/lib/services/health/checks/checks';
import { languageOf } from '@/lib/i18n/request-locale';

export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'read', where: 'somewhere', reply: checksResponse },
  (cluster, { request }) => listChecks(cluster, languageOf(request)),
);
export const POST = clusterRoute(
  { right: 'edit', where: ({ body }) => checkScopeOf(body), act: 'arrange', body: check, reply: checkView },
  (cluster, { body, request }) => saveCheck(cluster, undefined, body, languageOf(request)),
);
