import { settingsRoute } from '@/lib/services/http';
import { identityAnswer, managedClustersResponse } from '@/lib/api/managed-clusters';
import { answerIdentity } from '@/lib/services/entry/managed-clusters/identity-answers';

export const PUT = settingsRoute(
  { params: ['id'], act: 'clusterIdentify', body: identityAnswer, reply: managedClustersResponse },
  ({ params, body }) => answerIdentity(params.id, body),
);
