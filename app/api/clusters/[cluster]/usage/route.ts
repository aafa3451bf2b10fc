import { clusterGet } from '@/lib/services/http';
import { usageQuery, usageView } from '@/lib/api/usage';
import { readUsage } from '@/lib/services/bulk/usage/usage';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: usageQuery, reply: usageView },
  (cluster, { query }) => readUsage(cluster, query),
);
