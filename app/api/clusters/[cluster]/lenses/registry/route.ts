import { clusterGet } from '@/lib/services/http';
import { registryListing, registryQuery } from '@/lib/api/lenses';
import { registryListingOf } from '@/lib/services/health/lenses/registry';

export const GET = clusterGet(
  {
    permission: 'read',
    where: 'somewhere',
    query: registryQuery,
    reply: registryListing,
  },
  (cluster, { query }) => registryListingOf(cluster, query),
);
