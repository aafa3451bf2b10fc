import { rawRoute } from '@/lib/services/http';
import { ApiError } from '@/lib/api/errors';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { needsLogin } from '@/lib/services/core/access/person';
import { knownClusters } from '@/lib/services/core/clusters/find';
import { metricsText } from '@/lib/services/health/self-monitoring/metrics';

/** Prometheus metrics. They count all users' activity, so they cover only clusters that the caller may fully read. */
export const GET = rawRoute('people', async () => {
  const clusters = knownClusters().filter(({ id }) => currentPermissions(id).hasAll('read'));
  if (needsLogin() && clusters.length === 0)
    throw new ApiError('FORBIDDEN', 'Metrics require the "read" permission for a whole cluster.', {
      permission: 'read',
    });
  return new Response(await metricsText(clusters), {
    headers: { 'content-type': 'text/plain; version=0.0.4; charset=utf-8', 'cache-control': 'no-store' },
  });
});
