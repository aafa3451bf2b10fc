import { parsed, rawClusterRoute } from '@/lib/services/http';
import { jobReportQuery } from '@/lib/api/jobs';
import { csvLine, csvMark } from '@/lib/base/csv';
import { downloadOf } from '@/lib/services/core/http/download';
import { isStep } from '@/lib/services/bulk/jobs/items/item';
import { reportOf } from '@/lib/services/bulk/jobs/lifecycle/read-jobs';

/** Downloads the result for each znode of a job, as CSV. */
export const GET = rawClusterRoute(
  { params: ['id'], permission: 'read', where: 'somewhere', query: jobReportQuery },
  async (cluster, request, { id = '' }) => {
    const { steps } = parsed(jobReportQuery, Object.fromEntries(new URL(request.url).searchParams), 'query');
    const rows = await reportOf(cluster, id);
    return downloadOf(
      async (emit) => {
        await emit(csvMark + csvLine(['operation', 'path', 'state', 'code', 'message']));
        for (const { op, path, state, code, message } of rows)
          if (steps !== 'false' || !isStep({ op }))
            await emit(csvLine([op, path, state, code ?? '', message ?? '']));
      },
      { name: `zoodeck-job-${id.slice(0, 8)}.csv`, type: 'text/csv; charset=utf-8' },
    );
  },
);
