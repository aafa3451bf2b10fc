import { clusterGet } from '@/lib/services/http';
import { serviceQuery, serviceResponse } from '@/lib/api/dubbo-service';
import { dubboServiceOf } from '@/lib/services/health/lenses/service';

export const GET = clusterGet(
  {
    permission: 'read',
    where: 'somewhere',
    query: serviceQuery,
    reply: serviceResponse,
  },
  (cluster, { query }) => dubboServiceOf(cluster, query),
);
