import { clusterRoute } from '@/lib/services/http';
import { recoveryBuild, recoveryBuildRequest } from '@/lib/api/recovery-builds';
import { startBuild } from '@/lib/services/history/restore/builds';

export const POST = clusterRoute(
  {
    permission: 'backups',
    where: 'everywhere',
    act: 'read',
    body: recoveryBuildRequest,
    reply: recoveryBuild,
  },
  (cluster, { body }) => startBuild(cluster, body),
);
