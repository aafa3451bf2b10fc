import { clusterGet } from '@/lib/services/http';
import { knownNamesResponse } from '@/lib/api/known-names';
import { knownNamesOf } from '@/lib/services/health/lenses/known-names';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', reply: knownNamesResponse },
  (cluster) => knownNamesOf(cluster),
);
