import { clusterGet, clusterRoute } from '@/lib/services/http';
import { savedComparison, savedResponse } from '@/lib/api/saved-comparisons';
import { save } from '@/lib/services/bulk/compare/saved';
import { runDueAndListSaved, savedOf } from '@/lib/services/bulk/compare/saved-runs';

export const GET = clusterGet({ permission: 'read', where: 'somewhere', reply: savedResponse }, savedOf);

export const POST = clusterRoute(
  { permission: 'jobs', where: 'somewhere', act: 'arrange', body: savedComparison, reply: savedResponse },
  async (cluster, { body }) => {
    await save(cluster, body);
    return runDueAndListSaved(cluster);
  },
);
