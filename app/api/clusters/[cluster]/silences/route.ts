import { clusterRoute } from '@/lib/services/http';
import { silence, silencesResponse } from '@/lib/api/problems';
import { silence as silenceProblem } from '@/lib/services/health/alerts/silences';

/** Changes nothing in the cluster, so read-only clusters allow it. */
export const POST = clusterRoute(
  { permission: 'members', where: 'everywhere', act: 'arrange', body: silence, reply: silencesResponse },
  (cluster, { body }) => ({
    silences: silenceProblem(cluster, body),
  }),
);
