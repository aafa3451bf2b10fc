import { clusterGet } from '@/lib/services/http';
import { clientQuery, clientResponse } from '@/lib/api/clients';
import { languageOf } from '@/lib/i18n/request-locale';
import { readClient } from '@/lib/services/health/clients/client';

export const GET = clusterGet(
  { permission: 'clients', where: 'somewhere', query: clientQuery, reply: clientResponse },
  (cluster, { query, request }) => readClient(cluster, query, languageOf(request)),
);
