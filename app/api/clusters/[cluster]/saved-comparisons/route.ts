import { clusterGet, clusterRoute } from '@/lib/services/http';
import { savedComparison, savedResponse } from '@/lib/api/saved-comparisons';
import { save } from '@/lib/services/bulk/compare/saved';
import { runDueAndListSaved, savedOf } from '@/lib/services/bulk/compare/saved-runs';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet({ right: 'read', where: 'somewhere', reply: savedResponse }, savedOf);

export const POST = clusterRoute(
  { right: 'jobs', where: 'somewhere', act: 'arrange', body: savedComparison, reply: savedResponse },
  async (cluster, { body }) => {
    await save(cluster, body);
    return runDueAndListSaved(cluster);
  },
);
