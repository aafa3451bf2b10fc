import { clusterGet } from '@/lib/services/http';
import { writesQuery, writesView } from '@/lib/api/usage';
import { mostWritten } from '@/lib/services/bulk/usage/writes';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', query: writesQuery, reply: writesView },
  (cluster, { query }) => mostWritten(cluster, query),
);
