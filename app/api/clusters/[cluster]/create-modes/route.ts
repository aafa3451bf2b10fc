import { clusterGet } from '@/lib/services/http';
import { createModesQuery, createModesResponse } from '@/lib/api/znodes';
import { readCreateModes } from '@/lib/services/tree/edit/create-modes';

export const GET = clusterGet(
  {
    permission: 'read',
    where: 'somewhere',
    query: createModesQuery,
    reply: createModesResponse,
  },
  (cluster, { query }) => readCreateModes(cluster, query.path),
);
