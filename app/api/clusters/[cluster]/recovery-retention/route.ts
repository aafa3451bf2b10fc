import { clusterRoute } from '@/lib/services/http';
import { recoverySpan, restoreRetention } from '@/lib/api/recovery-span';
import { setRetention } from '@/lib/services/history/restore/span';

export const PUT = clusterRoute(
  { permission: 'backups', where: 'everywhere', act: 'arrange', body: restoreRetention, reply: recoverySpan },
  (cluster, { body }) => setRetention(cluster, body),
);
