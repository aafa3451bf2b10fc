import { rawClusterRoute } from '@/lib/services/http';
import { downloadQuery } from '@/lib/api/download';
import { downloadBuild } from '@/lib/services/history/restore/builds';

export const GET = rawClusterRoute(
  {
    params: ['id'],
    permission: 'backups',
    where: 'everywhere',
    query: downloadQuery,
    type: 'application/zip',
  },
  (cluster, request, params) => downloadBuild(cluster, params.id, request),
);
