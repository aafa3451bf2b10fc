import { clusterGet } from '@/lib/services/http';
import { lensNames } from '@/lib/api/lenses';
import { lensNamesOf } from '@/lib/services/health/lenses/views';

export const dynamic = 'force-dynamic';

export const GET = clusterGet({ right: 'read', where: 'somewhere', reply: lensNames }, (cluster) =>
  lensNamesOf(cluster),
);
