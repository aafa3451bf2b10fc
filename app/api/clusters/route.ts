import { route } from '@/lib/services/http';
import { clustersQuery, clustersResponse } from '@/lib/api/clusters';
import { consoleHost } from '@/lib/config/host';
import { listClusters } from '@/lib/services/health/overview/clusters';
import { sharedFromClusters, sharedListResponse } from '@/lib/services/health/overview/shared-list';

export const GET = route(
  { auth: 'people', query: clustersQuery, reply: clustersResponse },
  ({ query, request, headers }) => {
    const isWhole = Object.keys(query).length === 0;
    return isWhole && consoleHost().settings.clusters.length >= sharedFromClusters
      ? sharedListResponse(request, headers)
      : listClusters(query);
  },
);
