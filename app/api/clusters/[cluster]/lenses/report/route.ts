import { clusterGet } from '@/lib/services/http';
import { lensQuery, lensReport } from '@/lib/api/lenses';
import { languageOf } from '@/lib/i18n/request-locale';
import { lensReportOf } from '@/lib/services/health/lenses/views';

export const GET = clusterGet(
  {
    permission: 'read',
    where: 'somewhere',
    query: lensQuery,
    reply: lensReport,
  },
  (cluster, { query, request }) => lensReportOf(cluster, query, languageOf(request)),
);
