import { clusterGet } from '@/lib/services/http';
import { sessionResponse } from '@/lib/api/sessions';
import { readSession } from '@/lib/services/ensemble/sessions/sessions';

export const GET = clusterGet(
  { params: ['id'], permission: 'clients', where: 'somewhere', reply: sessionResponse },
  (cluster, { params }) => readSession(cluster, params.id),
);
