import { rawRoute } from '@/lib/services/http';
import { ApiError } from '@/lib/api/errors';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { needsLogin } from '@/lib/services/core/access/person';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { conditionsOf } from '@/lib/services/health/alerts/conditions';
import { backupFigures } from '@/lib/services/bulk/backups/views';
import { knownClusters } from '@/lib/services/core/clusters/find';
import { meter } from '@/lib/services/core/meter/meter';
import { prometheusText } from '@/lib/services/health/self-monitoring/prometheus';
import { consoleReport } from '@/lib/services/health/self-monitoring/report';

export const dynamic = 'force-dynamic';

/** Prometheus metrics. They count all users' activity, so they cover only clusters that the caller may fully read. */
export const GET = rawRoute('people', () => {
  const clusters = knownClusters().filter(({ id }) => currentPermissions(id).hasAll('read'));
  if (needsLogin() && clusters.length === 0)
    throw new ApiError('FORBIDDEN', 'Metrics require the "read" permission for a whole cluster.', {
      right: 'read',
    });
  const backups = clusters.flatMap(backupFigures);
  const problems = clusters.flatMap((cluster) => conditionsOf(cluster, currentViewer(cluster.id)));
  const text = prometheusText(consoleReport(clusters), meter(), backups, problems);
  return new Response(text, {
    headers: { 'content-type': 'text/plain; version=0.0.4; charset=utf-8', 'cache-control': 'no-store' },
  });
});
