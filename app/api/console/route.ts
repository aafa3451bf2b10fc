import { route } from '@/lib/services/http';
import { consoleQuery, consoleResponse } from '@/lib/api/console';
import { knownCluster, knownClusters } from '@/lib/services/core/clusters/find';
import { visibleConsoleProblems } from '@/lib/services/health/alerts/console-problems';
import { consoleReport } from '@/lib/services/health/self-monitoring/report';

const reportedMax = 10;

export const GET = route({ auth: 'people', query: consoleQuery, reply: consoleResponse }, ({ query }) => {
  if (query.cluster === undefined) return consoleReport(knownClusters());
  const clusters = [...new Set([knownCluster(query.cluster) ?? [], knownClusters(reportedMax + 1)].flat())];
  return {
    ...consoleReport(clusters.slice(0, reportedMax)),
    omitsClusters: clusters.length > reportedMax,
    problems: visibleConsoleProblems(clusters[0]?.id ?? ''),
  };
});
