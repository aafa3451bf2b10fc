import { clusterGet } from '@/lib/services/http';
import { overviewResponse } from '@/lib/api/overview';
import { visibleOverview } from '@/lib/services/health/overview/seen-overview';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', reply: overviewResponse },
  visibleOverview,
);
