import { clusterGet } from '@/lib/services/http';
import { lensesResponse } from '@/lib/api/lenses';
import { languageOf } from '@/lib/i18n/request-locale';
import { listLenses } from '@/lib/services/health/lenses/views';

export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'read', where: 'somewhere', reply: lensesResponse },
  (cluster, { request }) => listLenses(cluster, languageOf(request)),
);
