import { clusterGet } from '@/lib/services/http';
import { lensNames } from '@/lib/api/lenses';
import { lensNamesOf } from '@/lib/services/health/lenses/views';

export const GET = clusterGet({ permission: 'read', where: 'somewhere', reply: lensNames }, (cluster) =>
  lensNamesOf(cluster),
);
