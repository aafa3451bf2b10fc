import { rawClusterRoute } from '@/lib/services/http';
import { csvLine, csvMark } from '@/lib/base/csv';
import { downloadOf } from '@/lib/services/core/http/download';
import { reportOf } from '@/lib/services/bulk/jobs/read-jobs';

/** Downloads the result for each znode of a job, as CSV. */
export const GET = rawClusterRoute(
  { permission: 'read', where: 'somewhere' },
  async (cluster, _request, { id = '' }) => {
    const rows = await reportOf(cluster, id);
    return downloadOf(
      async (emit) => {
        await emit(csvMark + csvLine(['operation', 'path', 'state', 'code', 'message']));
        for (const { op, path, state, code, message } of rows)
          await emit(csvLine([op, path, state, code ?? '', message ?? '']));
      },
      { name: `zoodeck-job-${id.slice(0, 8)}.csv`, type: 'text/csv; charset=utf-8' },
    );
  },
);
