import { route } from '@/lib/services/http';
import { consoleResponse } from '@/lib/api/console';
import { knownClusters } from '@/lib/services/core/clusters/find';
import { consoleReport } from '@/lib/services/health/self-monitoring/report';

export const dynamic = 'force-dynamic';

export const GET = route({ door: 'people', reply: consoleResponse }, () => consoleReport(knownClusters()));
