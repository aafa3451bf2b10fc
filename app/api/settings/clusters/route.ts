import { settingsRoute } from '@/lib/services/http';
import { clusterRequest, managedCluster, managedClustersResponse } from '@/lib/api/managed-clusters';
import { addCluster } from '@/lib/services/entry/managed-clusters/changes';
import { requireManageOn } from '@/lib/services/entry/managed-clusters/hosts';
import { listManagedClusters } from '@/lib/services/entry/managed-clusters/views';

export const GET = settingsRoute({ reply: managedClustersResponse }, listManagedClusters);

export const POST = settingsRoute(
  { act: 'clusterAdd', requires: requireManageOn, body: clusterRequest, reply: managedCluster },
  ({ body }) => addCluster(body),
);
