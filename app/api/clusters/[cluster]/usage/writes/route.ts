import { clusterGet } from '@/lib/services/http';
import { writesQuery, writesView } from '@/lib/api/usage';
import { mostWritten } from '@/lib/services/bulk/usage/writes';

export const runtime = 'nodejs';
export const dynamic = 'force-dynamic';

export const GET = clusterGet(
  { right: 'read', where: 'somewhere', query: writesQuery, reply: writesView },
  (cluster, { query }) => mostWritten(cluster, query),
);
