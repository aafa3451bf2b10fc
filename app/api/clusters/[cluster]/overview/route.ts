import { clusterGet } from '@/lib/services/http';
import { overviewResponse } from '@/lib/api/overview';
import { visibleOverview } from '@/lib/services/health/overview/seen-overview';

export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'read', where: 'somewhere', reply: overviewResponse },
  visibleOverview,
);
