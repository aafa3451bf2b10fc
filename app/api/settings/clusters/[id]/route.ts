import { settingsRoute } from '@/lib/services/http';
import { clusterRequest, managedCluster, managedClustersResponse } from '@/lib/api/managed-clusters';
import { editCluster, removeCluster } from '@/lib/services/entry/managed-clusters/changes';
import { requireManageOn } from '@/lib/services/entry/managed-clusters/hosts';

export const PUT = settingsRoute(
  {
    params: ['id'],
    act: 'clusterEdit',
    requires: requireManageOn,
    body: clusterRequest,
    reply: managedCluster,
  },
  ({ params, body }) => editCluster(params.id, body),
);

export const DELETE = settingsRoute(
  { params: ['id'], act: 'clusterRemove', requires: requireManageOn, reply: managedClustersResponse },
  ({ params }) => removeCluster(params.id),
);
