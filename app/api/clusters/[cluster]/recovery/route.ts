import { clusterGet } from '@/lib/services/http';
import { recoveryResponse } from '@/lib/api/recovery';
import { visibleRecovery } from '@/lib/services/health/overview/recovery-view';

export const GET = clusterGet(
  { permission: 'read', where: 'somewhere', reply: recoveryResponse },
  visibleRecovery,
);
