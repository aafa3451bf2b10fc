import { clusterGet } from '@/lib/services/http';
import { lensesQuery, lensesResponse } from '@/lib/api/lenses';
import { languageOf } from '@/lib/i18n/request-locale';
import { listLenses } from '@/lib/services/health/lenses/views';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: lensesQuery, reply: lensesResponse },
  (cluster, { query, request }) => listLenses(cluster, languageOf(request), query.scan === '1'),
);
