import { rawClusterRoute } from '@/lib/services/http';
import { downloadQuery } from '@/lib/api/download';
import { downloadOf, isDownloadCheck } from '@/lib/services/core/http/download';
import { planText } from '@/lib/services/bulk/jobs/planners/plan-file';

/** Downloads a plan that has not run yet, as a file that can be imported. */
export const GET = rawClusterRoute(
  { params: ['id'], permission: 'read', where: 'somewhere', query: downloadQuery },
  async (cluster, request, { id = '' }) => {
    const text = await planText(cluster, id);
    if (isDownloadCheck(request)) return new Response(null, { status: 204 });
    return downloadOf(
      async (emit) => {
        for (const line of text) await emit(line);
      },
      { name: `zoodeck-plan-${id.slice(0, 8)}.jsonl`, type: 'application/x-ndjson' },
    );
  },
);
