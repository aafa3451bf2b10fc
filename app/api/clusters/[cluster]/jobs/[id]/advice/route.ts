import { clusterGet } from '@/lib/services/http';
import { advice } from '@/lib/api/advice';
import { languageOf } from '@/lib/i18n/request-locale';
import { adviseOnPlan } from '@/lib/services/entry/advice/advice';

export const GET = clusterGet(
  { params: ['id'], permission: 'read', where: 'somewhere', reply: advice },
  (cluster, { params, request }) => adviseOnPlan(cluster, params.id, languageOf(request), request.signal),
);
