import { clusterGet } from '@/lib/services/http';
import { lensWarnings, lensWarningsQuery } from '@/lib/api/lenses';
import { languageOf } from '@/lib/i18n/request-locale';
import { lensWarningsOf } from '@/lib/services/health/lenses/warnings';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: lensWarningsQuery, reply: lensWarnings },
  (cluster, { query, request }) =>
    lensWarningsOf(cluster, [{ op: 'delete', path: query.path }], languageOf(request)),
);
