import { clusterGet } from '@/lib/services/http';
import { changesQuery, changesResponse } from '@/lib/api/changes';
import { languageOf } from '@/lib/i18n/request-locale';
import { searchableNames } from '@/lib/services/health/clients/names';
import { listedChanges } from '@/lib/services/history/watches/listed-changes';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: changesQuery, reply: changesResponse },
  (cluster, { query, request }) =>
    listedChanges(cluster, query, searchableNames(cluster, languageOf(request))),
);
