import { clusterGet, clusterRoute } from '@/lib/services/http';
import { recoveryBuild } from '@/lib/api/recovery-builds';
import { buildView, removeBuild } from '@/lib/services/history/restore/builds';

const options = { params: ['id'], permission: 'backups', where: 'everywhere', reply: recoveryBuild } as const;

export const GET = clusterGet(options, (cluster, { params }) => buildView(cluster, params.id));

export const DELETE = clusterRoute({ ...options, act: 'read' }, (cluster, { params }) =>
  removeBuild(cluster, params.id),
);
