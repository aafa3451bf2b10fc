import { settingsRoute } from '@/lib/services/http';
import { clusterRequest, connectionTestResponse } from '@/lib/api/managed-clusters';
import { testConnection } from '@/lib/services/entry/managed-clusters/connection-test';
import { requireManageOn } from '@/lib/services/entry/managed-clusters/hosts';

export const POST = settingsRoute(
  {
    act: 'connectionTest',
    worksOnStandby: true,
    requires: requireManageOn,
    body: clusterRequest,
    reply: connectionTestResponse,
  },
  ({ body }) => testConnection(body),
);
