import { settingsRoute } from '@/lib/services/http';
import { clusterRequest, connectionTestQuery, connectionTestResponse } from '@/lib/api/managed-clusters';
import { testConnection } from '@/lib/services/entry/managed-clusters/connection-test';
import { requireManageOn } from '@/lib/services/entry/managed-clusters/hosts';

export const POST = settingsRoute(
  {
    act: 'connectionTest',
    worksOnStandby: true,
    requires: requireManageOn,
    query: connectionTestQuery,
    body: clusterRequest,
    reply: connectionTestResponse,
  },
  ({ body, query }) => testConnection(body, query),
);
